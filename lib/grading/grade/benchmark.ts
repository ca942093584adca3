import { solutionFile } from '../../course/track/solutions.ts'
import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import { measureStore, type StoreMetrics } from '../../simulator/trace/store-metrics.ts'
import type { GradeOptions } from './grade.ts'
import { planRuns } from './planned-runs.ts'
import { runPlans } from './run-plans.ts'

/** The metrics of the learner's store and the reference store on the same plan. */
export type BenchmarkCell = {
  scenario: string
  seed: number
  replicas: number
  fault: string
  /** The learner's store. Undefined if it failed to build or to finish the run. */
  own: StoreMetrics | undefined
  reference: StoreMetrics
}

export type BenchmarkResult = { seed: number; cells: BenchmarkCell[] }

/** Compares a store with the reference solution across cluster sizes and faults. Undefined if the task has no benchmark. */
export async function benchmarkStore(
  options: Omit<GradeOptions, 'now'>,
): Promise<BenchmarkResult | undefined> {
  const { task, grader, file, seed, sandbox } = options
  if (grader.benchmark === undefined) return undefined
  const { requests, runs } = grader.benchmark
  const planned = planRuns(grader, seed)
  const plans = runs.map(({ scenario }) => {
    const run = planned.find(({ plan }) => plan.scenario === scenario)
    if (run === undefined) throw new HarnessFailure(`Unknown benchmark scenario "${scenario}".`)
    return run.plan
  })
  const measure = (program: string) =>
    runPlans(program, plans, sandbox, ({ index }) => measureStore(index, requests))
  const [own, references] = await Promise.all([measure(file), measure(solutionFile(task))])
  const cells = runs.map(({ scenario, replicas, fault }, index): BenchmarkCell => {
    const reference = references[index]
    if (reference === undefined)
      throw new HarnessFailure(`The reference solution didn't finish "${scenario}".`)
    return { scenario, seed: plans[index]?.seed ?? seed, replicas, fault, own: own[index], reference }
  })
  return { seed, cells }
}
