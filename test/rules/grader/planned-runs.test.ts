import { describe, expect, it, vi } from 'vitest'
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

  it('puts a heavy scenario last, unless it is featured', () => {
    const heavy = ['other', 'load'].map((name) => ({ ...createScenario(name, 1), isHeavy: true }))
    const runs = planRuns(
      { ...grader, scenarios: [...heavy, ...grader.scenarios], featuredScenario: 'load' },
      1,
    )
    expect(runs.map(({ scenario }) => scenario.name).join(' ')).toBe('a b c load a c a other')
  })

  it('builds a plan once, and only if it is used', () => {
    const plan = vi.fn(() => draft)
    const lazy = { ...grader, scenarios: [{ ...createScenario('a', 3), plan }] }
    const runs = planRuns(lazy, 1)
    expect(planRuns(lazy, 1, runs)[0]?.plan).toBe(runs[0]?.plan)
    expect(plan).toHaveBeenCalledTimes(1)
  })

  it('shares no run seeds between grading seeds', () => {
    const first = new Set(namesAndSeeds(1))
    expect(namesAndSeeds(2).filter((run) => first.has(run))).toEqual([])
  })

  it('pairs each plan with its scenario', () => {
    expect(planRuns(grader, 1).every((run) => run.scenario.name === run.plan.scenario)).toBe(true)
  })
})
