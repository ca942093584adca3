import { spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { startWatching } from '../../../lib/course/workspace/watch.ts'
import { runApp } from '../../../lib/tui/app/run-app.ts'
import type { TuiServices } from '../../../lib/tui/kit/store/services.ts'
import { violatedReport } from '../../render/reports.ts'
import { debriefedReport, fakeServices, gradeEvents } from '../fakes.ts'
import { text } from '../track.ts'

// Runs the UI with fake services, for the real-terminal tests.

/** The verdict that grading returns, or the fault to inject. */
const mode = process.env.HARNESS ?? 'violated'

const grade: TuiServices['grade'] = async (_task, onEvent, signal) => {
  if (mode === 'reject') throw new Error('the disk is full')
  const report = mode === 'passed' ? debriefedReport : violatedReport
  for (const event of gradeEvents(report)) {
    if (mode === 'endless' && event.kind === 'done') await sleep(3_600_000, undefined, { signal })
    await sleep(10, undefined, { signal })
    onEvent(event)
  }
  return report
}

const services = fakeServices({
  grade,
  clock: {
    now: () => performance.now(),
    every(ms, run) {
      const timer = setInterval(run, ms)
      return () => clearInterval(timer)
    },
  },
  openEditor: (file) =>
    new Promise((resolve, reject) => {
      const editor = spawn(process.env.EDITOR ?? 'true', [file], { stdio: 'inherit' })
      editor.on('error', reject).on('exit', () => resolve(false))
    }),
  watch: startWatching,
  isStarted({ number }) {
    // The first task is selected before the UI is on screen.
    if (mode === 'throw-later' && number !== '1.1')
      setImmediate(() => {
        throw new Error('thrown in the background')
      })
    return false
  },
  ...(process.env.HARNESS_FILE && {
    getFile: ({ number }) => (number === '1.1' ? (process.env.HARNESS_FILE ?? '') : number),
  }),
  // Malformed task text makes the task screen throw while rendering.
  ...(mode === 'throw' && {
    readTask: () => ({ ...text, checks: [null as never] }),
  }),
})

try {
  const exitCode = await runApp(services, {
    stdin: process.stdin,
    stdout: process.stdout,
    stderr: process.stderr,
    env: process.env,
    signals: process,
    inline: process.argv.includes('--inline'),
  })
  process.exit(exitCode)
} catch (error) {
  process.stderr.write(`FAILED: ${String(error)}\n`)
  process.exit(3)
}
