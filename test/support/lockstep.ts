import type { GradeOptions } from '../../lib/grading/grade/job.ts'
import type { Scenario } from '../../lib/rules/grader/grader.ts'

/** For a test of how one particular interleaving is explained. */
export function toLockstepGrading(options: GradeOptions): GradeOptions {
  const scenarios = options.grader.scenarios.map(
    (scenario): Scenario => ({
      ...scenario,
      plan: (rng, seed) => ({ ...scenario.plan(rng, seed), startSpreadMs: 0 }),
    }),
  )
  return { ...options, grader: { ...options.grader, scenarios } }
}
