import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import path from 'node:path'
import { defaultSeed } from '../../lib/course/track/default-seed.ts'
import { loadTrack } from '../../lib/course/track/load.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { startWatching, watchChanges } from '../../lib/course/workspace/watch.ts'
import type { GradeEvent } from '../../lib/report/grade-event.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { gradeSubmission } from '../../lib/submission/grade-submission.ts'
import { formatMs, formatTarget, print, quantile } from './measure.ts'

const savesPerTask = 3

/** Prints the time from saving each solution to its verdict, with a warm sandbox, as in watch mode. */
export async function benchVerdict(root: string): Promise<void> {
  const sandbox = new Sandbox(path.join(root, 'dist'), Math.min(availableParallelism(), 4))
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const medians: number[] = []
  try {
    for (const task of loadTrack(root).tasks) {
      const median = quantile(await timeSaves(task, path.join(folder, `${task.slug}.ts`), sandbox), 0.5)
      print(`${task.number} save to verdict`, formatMs(median))
      medians.push(median)
    }
  } finally {
    sandbox.close()
    rmSync(folder, { recursive: true })
  }
  const median = quantile(medians, 0.5)
  print('median save to verdict', formatMs(median), formatTarget(median <= 500, '500 ms'))
}

/** The first grading only warms up. Each save changes the code, so that the runners can't reuse the last program. */
async function timeSaves(task: Task, file: string, sandbox: Sandbox): Promise<number[]> {
  const source = readFileSync(solutionFile(task), 'utf8')
  const now = () => performance.now()
  const times: number[] = []
  let savedAt: number | undefined
  const onEvent = (event: GradeEvent) => {
    if (event.kind !== 'verdict') return
    if (event.verdict !== 'passed') throw new Error(`The solution of ${task.number} didn't pass.`)
    if (savedAt !== undefined) times.push(now() - savedAt)
  }
  writeFileSync(file, source)
  for await (const _ of watchChanges(
    (onChange) => startWatching(file, onChange),
    new AbortController().signal,
  )) {
    await gradeSubmission(
      sandbox,
      { task, file },
      { cwd: process.cwd(), now },
      { seed: defaultSeed, onEvent },
    )
    if (times.length === savesPerTask) break
    savedAt = now()
    writeFileSync(file, `${source}\nexport const save = ${times.length}\n`)
  }
  return times
}
