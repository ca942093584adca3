import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { createRng } from '../../simulator/random.ts'
import type { ScalingSpec } from './grader.ts'
import { runPlans } from './run-plans.ts'

/** How a failure detector does in a group of one size. */
export type ScalePoint = {
  nodes: number
  crashes: number
  /** Median ms from a crash until the first node suspects it, and until all do; null if most runs ended before. */
  firstMs: number | null
  allMs: number | null
  /** Messages per node and second. */
  load: number
}

export type ScaleOptions = Pick<ScalingSpec, 'plans' | 'detections'> & {
  file: string
  seed: number
  sandbox: ProgramRunner
}

/** Undefined if the program doesn't build, or a run of it doesn't finish or can't be observed. */
export async function measureClusterSize(job: ScaleOptions, nodes: number): Promise<ScalePoint | undefined> {
  const { file, seed, sandbox } = job
  const plans = job
    .plans(createRng(seed, `scale ${nodes}`), nodes)
    .map((draft, place) => ({ ...draft, scenario: 'scale', seed: seed * 1000 + place }))
  const runs = await runPlans(file, plans, sandbox, (run) => {
    if (run.trace.events.some(({ kind }) => kind === 'unreadable')) return undefined
    // In the last second, for some programs only begin after the first.
    const late = run.index.serverMessages.filter(({ event }) => event.at >= run.trace.plan.until - 1000)
    return { detections: job.detections(run), load: late.length / run.index.liveNodes.size }
  })
  if (!runs.every((run) => run !== undefined)) return undefined
  const detections = runs.flatMap((run) => run.detections)
  return {
    nodes,
    crashes: detections.length,
    firstMs: median(detections.map(({ firstMs }) => firstMs)),
    allMs: median(detections.map(({ allMs }) => allMs)),
    load: runs.reduce((sum, { load }) => sum + load, 0) / runs.length,
  }
}

function median(numbers: number[]): number | null {
  const sorted = numbers.toSorted((one, two) => one - two)
  const middle = ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2
  return Number.isFinite(middle) ? middle : null
}
