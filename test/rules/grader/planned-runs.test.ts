import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../../lib/rules/grader/grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { createTestGrader } from '../../support/grader.ts'
import { createPlan } from '../../support/run.ts'

const { scenario: _name, seed: _seed, ...draft } = createPlan()

const createScenario = (name: string, seeds: number): Scenario => ({
  name,
  title: name,
  seeds,
  plan: () => draft,
})

const grader = createTestGrader([], {
  scenarios: [createScenario('a', 3), createScenario('b', 1), createScenario('c', 2)],
})

const namesAndSeeds = (seed: number) =>
  planRuns(grader, seed).map(({ plan }) => `${plan.scenario} ${plan.seed}`)

describe('planRuns', () => {
  it('interleaves the scenarios by seed', () => {
    expect(namesAndSeeds(1)).toEqual(['a 1001', 'b 1001', 'c 1001', 'a 1002', 'c 1002', 'a 1003'])
  })

  it('shares no run seeds between grading seeds', () => {
    const first = new Set(namesAndSeeds(1))
    expect(namesAndSeeds(2).filter((run) => first.has(run))).toEqual([])
  })

  it('pairs each plan with its scenario', () => {
    expect(planRuns(grader, 1).every((run) => run.scenario.name === run.plan.scenario)).toBe(true)
  })
})
