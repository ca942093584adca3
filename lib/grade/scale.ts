import { createRandom } from '../random/random.ts'
import type { Runner } from '../sandbox/sandbox.ts'
import type { Scaling } from './grader.ts'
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

export type ScaleJob = Pick<Scaling, 'plans' | 'detections'> & { file: string; seed: number; sandbox: Runner }

/** Undefined if the program doesn't build, or a run of it doesn't finish or can't be observed. */
export async function measureSize(job: ScaleJob, nodes: number): Promise<ScalePoint | undefined> {
  const { file, seed, sandbox } = job
  const plans = job
    .plans(createRandom(seed, `scale ${nodes}`), nodes)
    .map((draft, place) => ({ ...draft, scenario: 'scale', seed: seed * 1000 + place }))
  const runs = await runPlans(file, plans, sandbox, (run) => {
    if (run.trace.events.some(({ kind }) => kind === 'unreadable')) return undefined
    // In the last second, for some programs only begin after the first.
    const late = run.facts.serverMessages.filter(({ event }) => event.at >= run.trace.plan.until - 1000)
    return { detections: job.detections(run), load: late.length / run.facts.live.size }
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
