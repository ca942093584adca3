import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createContext } from '../../../../lib/cli/process/context.ts'
import { listenForInterrupts } from '../../../../lib/cli/process/interruption.ts'
import { OutputStream } from '../../../../lib/cli/process/output.ts'
import { createServices } from '../../../../lib/cli/terminal-ui/services.ts'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { runApp } from '../../../../lib/ui/terminal/run-app.ts'
import type { TuiServices } from '../../../../lib/ui/terminal/services.ts'

// Runs the real UI and grader, but reports only one cluster run and withholds the rest, as if they were slow.
// Otherwise, the run on display and the number of frames drawn during grading would depend on the machine's speed.

/** Some early runs spread one value in one step, which leaves too little to watch. */
const minLearnTimes = 6

const [folder = '', traceFile = ''] = process.argv.slice(2)
const { stdin, stdout, stderr, env } = process
const context = createContext(process, {
  out: new OutputStream(() => stdout),
  err: new OutputStream(() => stderr),
  interruption: listenForInterrupts(process),
  onExit() {},
})
const services = createServices(context, loadTrack(), { folder })

const grade: TuiServices['grade'] = async (task, onEvent, signal) => {
  const aborted = once(signal, 'abort')
  let isWithholding = false
  const forward: typeof onEvent = (event) => {
    if (event.kind === 'planned') onEvent(event)
    if (isWithholding || event.kind !== 'run' || event.trace.plan.nodes.length === 1) return
    const learnTimes = event.trace.events.filter(({ kind }) => kind === 'learn').map(({ at }) => at)
    if (new Set(learnTimes).size < minLearnTimes) return
    onEvent(event)
    writeFileSync(traceFile, JSON.stringify(event.trace))
    isWithholding = true
  }
  const report = await services.grade(task, forward, signal)
  await aborted
  return report
}

context.releaseSignalHandlers()
process.exit(
  await runApp({ ...services, grade }, { stdin, stdout, stderr, env, signals: process, inline: false }),
)
