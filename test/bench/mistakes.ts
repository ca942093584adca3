import path from 'node:path'
import pty from '@lydell/node-pty'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import { bareNode } from './commands.ts'
import { print } from './measure.ts'

/** How long a learner waits for the first reason, and for the whole report, with each mistake of the project. */
export async function benchMistakes(root: string): Promise<void> {
  const bare = await bareNode()
  const waits: { name: string; reason: number; report: number }[] = []
  for (const task of allTasks(loadTrack(root))) {
    for (const file of listPrograms(task, 'mistakes')) {
      const name = `${task.number} ${path.basename(file, path.extname(file))}`
      waits.push({ name, ...(await gradeInTerminal(root, task.number, file)) })
    }
  }
  for (const part of ['reason', 'report'] as const) {
    const sorted = waits.toSorted((one, other) => one[part] - other[part])
    for (const share of [0.5, 0.9, 1]) {
      const { name, [part]: ms } = sorted[Math.ceil(share * sorted.length) - 1] as (typeof waits)[0]
      const what = part === 'reason' ? 'the first reason' : 'the whole report'
      print(
        `${what}, ${100 * share} % of ${sorted.length} mistakes`,
        `${ms.toFixed(0)} ms`,
        `${(ms / bare).toFixed(1)} × node -e 0 (${name})`,
      )
    }
  }
}

/** Milliseconds from the command to the first failed check on the terminal, and to its end. */
function gradeInTerminal(
  root: string,
  number: string,
  file: string,
): Promise<{ reason: number; report: number }> {
  const startedAt = performance.now()
  const since = () => performance.now() - startedAt
  const args = [path.join(root, 'dist/workbench.js'), 'grade', number, '--file', file]
  const child = pty.spawn(process.execPath, args, { cols: 120, rows: 40 })
  let reason: number | undefined
  child.onData((text) => {
    if (text.includes('✗')) reason ??= since()
  })
  return new Promise((resolve) => {
    child.onExit(() => resolve({ reason: reason ?? since(), report: since() }))
  })
}
