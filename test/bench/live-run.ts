import path from 'node:path'
import { loadTrack } from '../../lib/course/track/load.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { loadGrader } from '../../lib/grading/grader/load-grader.ts'
import { advanceWithTraffic } from '../../lib/grading/playground/requests.ts'
import { createPlaygroundPlan } from '../../lib/grading/playground/setup.ts'
import { truncatePlan } from '../../lib/grading/scenarios/live-plan.ts'
import { bundleProgram } from '../../lib/runtime/build/bundle.ts'
import { listProcessTree } from '../../lib/runtime/isolation/process-tree.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { bestWallTime, print } from './measure.ts'
import { residentMb } from './proc.ts'

/** Plays 25 nodes at 10 requests/s for 60 simulated seconds, without the UI. BENCH_TASKS=1.1,1.2 selects tasks. */
export async function benchLiveRun(root: string): Promise<void> {
  const selected = process.env.BENCH_TASKS?.split(',') ?? ['1.5', '4.3']
  for (const task of loadTrack(root).tasks.filter(({ number }) => selected.includes(number))) {
    const grader = await loadGrader(root, task)
    const bundled = await bundleProgram(solutionFile(task))
    if (bundled.kind !== 'built') throw new Error(`The solution of ${task.number} doesn't build`)
    const sandbox = new Sandbox(path.join(root, 'dist'), 1)
    let live = sandbox.openLiveRun(bundled.bundle)
    let plan = createPlaygroundPlan(grader, { nodes: 25, seed: 1 })
    const stepsMs: number[] = []
    let peakMb = 0
    const sampleMemory = () => {
      peakMb = Math.max(peakMb, residentMb(listProcessTree(process.pid)))
    }
    while (plan.until < 60_000) {
      plan = advanceWithTraffic(grader, plan, 50, 10)
      stepsMs.push(await bestWallTime(1, () => live.runTo(plan)))
      sampleMemory()
    }
    const rewindMs = await bestWallTime(1, () => live.runTo(truncatePlan(plan, plan.until - 100)))
    sampleMemory()
    live.close()
    live = sandbox.openLiveRun(bundled.bundle)
    const reloadMs = await bestWallTime(1, () => live.runTo(plan))
    sampleMemory()
    sandbox.close()
    const meanMs = stepsMs.slice(-100).reduce((sum, ms) => sum + ms) / 100
    print(`live ${task.number}, 50 ms step in the last 5 s`, `${meanMs.toFixed(1)} ms`)
    print(`live ${task.number}, rewind`, `${rewindMs.toFixed(0)} ms`, 'target: 1 s')
    print(`live ${task.number}, reload`, `${reloadMs.toFixed(0)} ms`, 'target: 1 s')
    print(`live ${task.number}, all processes`, `${peakMb} MB`, 'target: 500 MB')
  }
}
