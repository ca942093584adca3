import type { GradeOptions } from '../../lib/grading/grade/job.ts'
import type { Scenario } from '../../lib/rules/grader/grader.ts'

/** For a test of how one particular interleaving is explained. */
export function toLockstepGrading(options: GradeOptions): GradeOptions {
  const scenarios = options.grader.scenarios.map(
    (scenario): Scenario => ({
      ...scenario,
      plan: (rng, run) => ({ ...scenario.plan(rng, run), startSpreadMs: 0 }),
    }),
  )
  return { ...options, grader: { ...options.grader, scenarios } }
}
