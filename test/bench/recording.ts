import path from 'node:path'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import { grade } from '../../lib/grading/grade/grade.ts'
import { loadGrader } from '../../lib/grading/grader/load-grader.ts'
import { bundleProgram } from '../../lib/runtime/build/bundle.ts'
import { recordCode } from '../../lib/runtime/recording/record-code.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { print } from './measure.ts'

const targetMs = 500

/** Measures the time to record each mistake's displayed run. BENCH_TASKS=1.1,1.2 selects tasks. */
export async function benchRecording(root: string): Promise<void> {
  const selected = process.env.BENCH_TASKS?.split(',')
  const sandbox = new Sandbox(path.join(root, 'dist'), 1)
  const timings: { name: string; ms: number; isInTime: boolean }[] = []
  for (const task of allTasks(loadTrack(root)).filter(({ number }) => selected?.includes(number) ?? true)) {
    const grader = await loadGrader(root, task)
    for (const file of listPrograms(task, 'mistakes')) {
      const name = `${task.number} ${path.parse(file).name}`
      const bundled = await bundleProgram(file)
      const { featuredRun } = await grade({ task, grader, file, bundled, seed: 1, sandbox, now: () => 0 })
      if (bundled.kind !== 'built' || featuredRun === undefined) throw new Error(`${name} has no run`)
      const startedAt = performance.now()
      const recording = await recordCode(sandbox, bundled.bundle, featuredRun)
      const ms = performance.now() - startedAt
      if (recording.kind === 'unavailable') print(name, recording.reason)
      timings.push({ name, ms, isInTime: recording.kind === 'recorded' && ms <= targetMs })
    }
  }
  sandbox.close()
  timings.sort((a, b) => a.ms - b.ms)
  for (const quantile of [0.5, 0.9, 1]) {
    const { name, ms } = timings[Math.ceil(quantile * timings.length) - 1] as (typeof timings)[0]
    print(`recording, ${100 * quantile} % of ${timings.length} mistakes`, `${ms.toFixed(0)} ms`, name)
  }
  const share = timings.filter(({ isInTime }) => isInTime).length / timings.length
  print(`recorded within ${targetMs} ms`, `${(100 * share).toFixed(0)} %`, 'target: 90 %')
}
