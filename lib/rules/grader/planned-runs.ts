import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { toSeededPlan } from '../../simulator/trace/start-times.ts'
import { toRunIndex, toRunSeed } from '../scenarios/run-seeds.ts'
import type { Grader, Scenario } from './grader.ts'

export type PlannedRun = { scenario: Scenario; plan: Plan }

export function buildSeededPlan({ name, plan }: Pick<Scenario, 'name' | 'plan'>, seed: number): Plan {
  return toSeededPlan(name, seed, plan(createRng(seed, name), { index: toRunIndex(seed), seed }))
}

/**
 * Interleaves the scenarios: all of them with their first seed, then with their second, and so on. A plan is taken from
 * `earlier` if that has the same scenario and seed.
 */
export function planRuns(grader: Grader, seed: number, earlier: PlannedRun[] = []): PlannedRun[] {
  const rounds = Math.max(...grader.scenarios.map(({ seeds = 1 }) => seeds))
  const runs: PlannedRun[] = []
  for (let round = 0; round < rounds; round++) {
    for (const scenario of grader.scenarios) {
      if (round >= (scenario.seeds ?? 1)) continue
      const runSeed = toRunSeed(seed, round)
      const known = earlier.find((run) => run.scenario === scenario && run.plan.seed === runSeed)
      runs.push(known ?? { scenario, plan: buildSeededPlan(scenario, runSeed) })
    }
  }
  // Slow runs must not delay a failure that a light run finds.
  const rank = (run: PlannedRun) => (isLimitRun(run) ? 2 : isHeavyRun(run) ? 1 : 0)
  return runs.sort((a, b) => rank(a) - rank(b))
}

export const isHeavyRun = ({ scenario }: PlannedRun) => scenario.isHeavy === true

export const isLimitRun = ({ scenario }: PlannedRun) => scenario.limit !== undefined

export function getGeneratedScenarios({ scenarios }: Pick<Grader, 'scenarios'>): Scenario[] {
  return scenarios.filter(({ faultModel }) => faultModel !== undefined)
}

/** Whether the plan was drawn from a fault model, as opposed to written by hand. */
export function isGeneratedPlan(grader: Pick<Grader, 'scenarios'>, { scenario }: Plan): boolean {
  return getGeneratedScenarios(grader).some(({ name }) => name === scenario)
}
