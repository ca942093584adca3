import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { createRng } from '../../simulator/random.ts'
import type { ScalingSpec } from '../grader/grader.ts'
import { runPlans } from '../grader/run-plans.ts'

/** A failure detector's performance at one cluster size. */
export type ScalePoint = {
  nodes: number
  crashes: number
  /** Median ms from a crash until the first node suspects it, and until all do. Null if most runs ended first. */
  firstMs: number | null
  allMs: number | null
  /** Messages per node per second. */
  load: number
}

export type ScaleOptions = Pick<ScalingSpec, 'plans' | 'detections'> & {
  file: string
  seed: number
  sandbox: ProgramRunner
}

/** Returns undefined if the program fails to build, doesn't finish a run, or has unreadable state. */
export async function measureClusterSize(
  options: ScaleOptions,
  nodes: number,
): Promise<ScalePoint | undefined> {
  const { file, seed, sandbox } = options
  const plans = options
    .plans(createRng(seed, `scale ${nodes}`), nodes)
    .map((draft, index) => ({ ...draft, scenario: 'scale', seed: seed * 1000 + index }))
  const runs = await runPlans(file, plans, sandbox, (run) => {
    if (run.trace.events.some(({ kind }) => kind === 'unreadable')) return undefined
    // Measure load over the last second, because some programs are idle at startup.
    const recentMessages = run.index.serverMessages.filter(
      ({ event }) => event.at >= run.trace.plan.until - 1000,
    )
    return { detections: options.detections(run), load: recentMessages.length / run.index.liveNodes.size }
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
  const sorted = numbers.toSorted((a, b) => a - b)
  const middle = ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2
  return Number.isFinite(middle) ? middle : null
}
