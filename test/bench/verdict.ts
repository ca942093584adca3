import path from 'node:path'
import { loadTrack } from '../../lib/course/track/load.ts'
import { grade } from '../../lib/grading/grade/grade.ts'
import { loadGrader } from '../../lib/grading/grader/load-grader.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { bestWallTime, print } from './measure.ts'

/** Measures the time from save to verdict with a warm sandbox, as in watch mode. */
export async function benchVerdict(root: string, file: string): Promise<void> {
  const task = loadTrack(root).tasks.find(({ number }) => number === '1.1')
  if (task === undefined) throw new Error('Task 1.1 is missing')
  const grader = await loadGrader(root, task)
  const sandbox = new Sandbox(path.join(root, 'dist'), 2)
  let checkCount = 0
  const ms = await bestWallTime(7, async () => {
    const { report } = await grade({ task, grader, file, seed: 1, sandbox, now: () => performance.now() })
    if (report.verdict !== 'passed') throw new Error(`${file} ${report.verdict}`)
    checkCount = report.checks.length
  })
  sandbox.close()
  print('edit to verdict, task 1.1, workbench open', `${ms.toFixed(0)} ms`, `${checkCount} checks`)
}
