import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader, Scenario } from './grader.ts'

/** A scenario with its dice thrown. */
export type PlannedRun = { scenario: Scenario; plan: Plan }

export function buildSeededPlan({ name, plan }: Pick<Scenario, 'name' | 'plan'>, seed: number): Plan {
  return { scenario: name, seed, ...plan(createRng(seed, name), seed) }
}

/** Seeds of one grading lie between its own number times this and the next one's. */
const seedsApart = 1000

/** Every run of a grading: all scenarios with their first seed, then with their second, and so on. */
export function planRuns(grader: Grader, seed: number): PlannedRun[] {
  const most = Math.max(...grader.scenarios.map(({ seeds }) => seeds))
  const runs: PlannedRun[] = []
  for (let round = 0; round < most; round++) {
    for (const scenario of grader.scenarios) {
      if (round >= scenario.seeds) continue
      runs.push({ scenario, plan: buildSeededPlan(scenario, seed * seedsApart + round + 1) })
    }
  }
  return runs
}
