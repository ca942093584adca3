import path from 'node:path'
import pty from '@lydell/node-pty'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import { timeNodeStartup } from './commands.ts'
import { print } from './measure.ts'

type Timing = { firstFailure: number; report: number }

/** Measures the time to the first failure and to the full report for every buggy program. */
export async function benchMistakes(root: string): Promise<void> {
  const baselineMs = await timeNodeStartup()
  const timings: ({ name: string } & Timing)[] = []
  for (const task of allTasks(loadTrack(root))) {
    for (const file of listPrograms(task, 'mistakes')) {
      const name = `${task.number} ${path.basename(file, path.extname(file))}`
      timings.push({ name, ...(await gradeInTerminal(root, task.number, file)) })
    }
  }
  for (const milestone of ['firstFailure', 'report'] as const) {
    const sorted = timings.toSorted((a, b) => a[milestone] - b[milestone])
    for (const quantile of [0.5, 0.9, 1]) {
      const { name, [milestone]: ms } = sorted[Math.ceil(quantile * sorted.length) - 1] as (typeof timings)[0]
      const label = milestone === 'firstFailure' ? 'first failure' : 'full report'
      print(
        `${label}, ${100 * quantile} % of ${sorted.length} mistakes`,
        `${ms.toFixed(0)} ms`,
        `${(ms / baselineMs).toFixed(1)} × node -e 0 (${name})`,
      )
    }
  }
}

function gradeInTerminal(root: string, number: string, file: string): Promise<Timing> {
  const startedAt = performance.now()
  const elapsedMs = () => performance.now() - startedAt
  const args = [path.join(root, 'dist/workbench.js'), 'grade', number, '--file', file]
  const child = pty.spawn(process.execPath, args, { cols: 120, rows: 40 })
  let firstFailure: number | undefined
  child.onData((text) => {
    if (text.includes('✗')) firstFailure ??= elapsedMs()
  })
  return new Promise((resolve) => {
    child.onExit(() => resolve({ firstFailure: firstFailure ?? elapsedMs(), report: elapsedMs() }))
  })
}
