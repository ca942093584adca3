/** Runs in the browser and keeps the slider, steps, diagram and message list on the same frame. */
export const playerScript = `
for (const run of document.querySelectorAll('.run')) {
  const { lines, frames } = JSON.parse(run.querySelector('script').textContent)
  const slider = run.querySelector('input')
  const title = run.querySelector('output')
  const diagrams = run.querySelectorAll('.moment pre')
  const steps = run.querySelectorAll('.why button')
  const messages = run.querySelectorAll('[data-at]')
  const show = (index) => {
    const frame = frames[index]
    slider.value = index
    slider.setAttribute('aria-valuetext', frame.title)
    title.textContent = frame.title
    diagrams.forEach((diagram, view) => {
      diagram.innerHTML = frame.views[view].map((line) => lines[line]).join('\\n')
    })
    steps.forEach((button, number) => button.setAttribute('aria-current', number === frame.step ? 'step' : 'false'))
    for (const message of messages) {
      const at = Number(message.dataset.at)
      message.className = at > frame.at ? 'later' : at > frame.since ? 'fresh' : ''
    }
    for (const pane of run.querySelectorAll('.messages')) {
      const latest = [...pane.querySelectorAll('[data-at]:not(.later)')].at(-1)
      pane.scrollTop = latest === undefined ? 0 : latest.offsetTop - pane.clientHeight / 2
    }
  }
  slider.addEventListener('input', () => show(Number(slider.value)))
  steps.forEach((button, number) => {
    const index = frames.findIndex(({ step }) => step === number)
    button.addEventListener('click', () => index !== -1 && show(index))
  })
  show(Number(slider.value))
}
`
