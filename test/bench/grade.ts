import { spawnSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadTrack } from '../../lib/course/track/load.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { formatMs, formatTarget, print, quantile } from './measure.ts'

const pairsPerTask = 3

/** Times `grade --json` here and in another built checkout. They take turns, so that machine load affects both. */
export function benchGrade(root: string, baselineRoot: string): void {
  const baselineTasks = loadTrack(baselineRoot).tasks
  const total = { own: 0, baseline: 0 }
  print('grade --json', 'baseline → here')
  for (const task of loadTrack(root).tasks) {
    const baselineTask = baselineTasks.find(({ number }) => number === task.number)
    if (baselineTask === undefined) throw new Error(`${baselineRoot} has no task ${task.number}.`)
    const pairs = Array.from({ length: pairsPerTask }, () => ({
      baseline: timeGrading(baselineRoot, baselineTask),
      own: timeGrading(root, task),
    }))
    const getMedian = (side: keyof typeof total) =>
      quantile(
        pairs.map((pair) => pair[side]),
        0.5,
      )
    const [own, baseline] = [getMedian('own'), getMedian('baseline')]
    print(task.number, `${baseline.toFixed(0)} → ${formatMs(own)}`, `${(own / baseline).toFixed(2)}×`)
    total.own += own
    total.baseline += baseline
  }
  const ratio = total.own / total.baseline
  const result = `${ratio.toFixed(2)}× ${formatTarget(ratio <= 1.05, '1.05×')}`
  print('total', `${total.baseline.toFixed(0)} → ${formatMs(total.own)}`, result)
}

function timeGrading(root: string, task: Task): number {
  const args = [
    path.join(root, 'dist/workbench.js'),
    'grade',
    task.number,
    '--file',
    solutionFile(task),
    '--json',
  ]
  const startedAt = performance.now()
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: tmpdir(), encoding: 'utf8' })
  if (status !== 0) throw new Error(`node ${args.join(' ')} exited with code ${status}: ${stderr}`)
  return performance.now() - startedAt
}
