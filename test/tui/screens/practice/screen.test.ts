import { expect, it } from 'vitest'
import { createQuestion } from '../../../course/study/questions.ts'
import { renderApp } from '../../render.tsx'
import { studyTexts } from '../study/texts.ts'

const interview = [...'abcdefg'].map((id) => createQuestion(id))

async function startPractice(
  questions = interview,
  size = { columns: 80, rows: 24 },
  isScreenReader = false,
) {
  const texts = { ...studyTexts, interview: questions }
  const { press } = await renderApp({ studyTexts: async () => texts }, size, isScreenReader)
  await press('s')
  await press('enter')
  return press
}

it('offers more questions after five, even if none was rated', async () => {
  const press = await startPractice()
  expect(await press(...Array(5).fill('right'))).toContain('2 more questions')
  expect(await press('enter')).toMatch(/1 of 2 .*Why f\?/s)
})

it('marks the point that was missed last time, but only after the learner has answered', async () => {
  const press = await startPractice()
  await press('enter', '1', '3', 'esc', 'esc')
  const question = await press('enter')
  expect(question).toContain('Why a?')
  expect(question).not.toContain('It is fast')
  expect((await press('enter')).match(/Missed last time.*\./g)).toEqual(['Missed last time: It is fast.'])
})

it('shows the missed points and the model answer before the follow-up', async () => {
  const press = await startPractice()
  const answer = await press('enter', '1', '3', 'enter')
  expect(answer).toMatch(/You missed.*It is fast\..*Model answer.*Because.*enter follow-up/s)
  expect(answer).not.toMatch(/It is simple|link fails/)
  expect(await press('enter')).toContain('What if a link fails?')
})

it('shows the rest of a long model answer before the follow-up', async () => {
  const press = await startPractice([createQuestion('a', { answer: `${'Words. '.repeat(200)}The end.` })])
  expect(await press('enter', 'enter')).toContain('enter more')
  expect(await press('enter')).toMatch(/end\..*enter follow-up/s)
})

it('ticks with the arrows and space, and starts each question at its first point', async () => {
  const press = await startPractice()
  expect(await press('enter', 'up', 'space', 'down', 'down', 'down', 'space')).toMatch(
    /1 \[✓\].*2 \[ \].*▸ 3 \[✓\].*save 2 of 3/s,
  )
  expect(await press('2', 'space')).toContain('▸ 2 [ ]')
  expect(await press('space', 'enter')).toContain('What if a link fails?')
  expect(await press('right', 'enter')).toContain('▸ 1 [ ]')
})

it('keeps the selected point in a small window', async () => {
  const keyPoints = ['First', 'Second', 'Third'].map((word) => `${word} ${'and so on '.repeat(8)}`)
  const press = await startPractice([createQuestion('a', { keyPoints })], { columns: 40, rows: 12 })
  expect(await press('enter', 'down', 'down')).toContain('▸ 3 [ ] Third')
})

it('names the selected point for a screen reader', async () => {
  const press = await startPractice(interview, undefined, true)
  expect(await press('enter', 'down', 'space')).toContain('selected: 2 [made] It is fast.')
})

it('gives a screen reader the whole of a long model answer', async () => {
  const answer = `${'Words. '.repeat(200)}Finished.`
  const press = await startPractice([createQuestion('a', { answer })], undefined, true)
  expect(await press('enter', 'enter')).toContain('Finished.')
})
