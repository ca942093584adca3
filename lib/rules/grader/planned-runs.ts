import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { toSeededPlan } from '../../simulator/trace/start-times.ts'
import { toRunIndex, toRunSeed } from '../scenarios/run-seeds.ts'
import type { Grader, Scenario } from './grader.ts'

export type PlannedRun = { scenario: Scenario; plan: Plan }

export type SeededRun = PlannedRun & { seed: number }

export function buildSeededPlan({ name, plan }: Pick<Scenario, 'name' | 'plan'>, seed: number): Plan {
  return toSeededPlan(name, seed, plan(createRng(seed, name), { index: toRunIndex(seed), seed }))
}

/**
 * Interleaves the scenarios: all of them with their first seed, then with their second, and so on. A plan is taken from
 * `earlier` if that has the same scenario and seed.
 */
export function planRuns(grader: Grader, seed: number, earlier: SeededRun[] = []): SeededRun[] {
  const rounds = Math.max(...grader.scenarios.map(({ seeds = 1 }) => seeds))
  const runs: SeededRun[] = []
  for (let round = 0; round < rounds; round++) {
    for (const scenario of grader.scenarios) {
      if (round >= (scenario.seeds ?? 1)) continue
      const runSeed = toRunSeed(seed, round)
      const known = earlier.find((run) => run.scenario === scenario && run.seed === runSeed)
      runs.push(known ?? planLazily(scenario, runSeed))
    }
  }
  // Slow runs must not delay a failure that a light run finds. But a learner who is tuning waits for the featured
  // scenario's numbers, so if it's heavy, only one run of each light scenario goes before it.
  function rank(run: SeededRun): number {
    if (isLimitRun(run)) return 4
    if (isHeavyRun(run)) return run.scenario.name === grader.featuredScenario ? 1 : 3
    return toRunIndex(run.seed) === 0 ? 0 : 2
  }
  return runs.sort((a, b) => rank(a) - rank(b))
}

/** Builds the plan on first use, because an incorrect program never gets to most of its runs. */
function planLazily(scenario: Scenario, seed: number): SeededRun {
  let plan: Plan | undefined
  return {
    scenario,
    seed,
    get plan() {
      plan ??= buildSeededPlan(scenario, seed)
      return plan
    },
  }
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
