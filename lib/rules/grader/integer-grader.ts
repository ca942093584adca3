import { capitalize } from '../../common/format.ts'
import { hasValueFields, mapRequestValues, toIntegerPlan } from '../../simulator/trace/integer-values.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'
import { holds } from '../checks/finding.ts'
import type { Check, Grader } from './grader.ts'

/** Makes every scenario and the example use integer values. Applying it twice changes nothing. */
export function toIntegerGrader(grader: Grader): Grader {
  const { contract, scenarios, checks } = grader
  if (!hasValueFields(contract)) return grader
  return {
    ...toIntegerExample(grader),
    scenarios: scenarios.map((scenario) => ({
      ...scenario,
      plan: (rng, run) => toIntegerPlan(scenario.plan(rng, run)),
    })),
    integersOnly: true,
    // The value-type script also tests replies and duplicates, so it still runs and can fail.
    checks: checks.map((check) =>
      check.modes.includes('long-strings') ? { ...check, evaluate: () => holds } : check,
    ),
  }
}

/** The problem gets the same integers, because it's the example's baseline. */
function toIntegerExample(grader: Grader): Grader {
  const { example, problem } = grader
  if (example?.withIntegers === undefined) return grader
  const { values, ...texts } = example.withIntegers
  const replaceValues = (plan: PlanDraft): PlanDraft => ({
    ...plan,
    operations: plan.operations.map((operation) => ({
      ...operation,
      body: mapRequestValues(plan.contract, operation.body, (value) => values[String(value)] ?? value),
    })),
  })
  return {
    ...grader,
    example: { ...example, ...texts, plan: () => replaceValues(example.plan()) },
    ...(problem && { problem: { ...problem, plan: (rng) => replaceValues(problem.plan(rng)) } }),
  }
}

/** Why a check doesn't apply to this kind of program. It's reported as skipped, unless it's the only one that fails. */
export function explainNotApplicable({ integersOnly }: Grader, { modes }: Check): string | undefined {
  if (!integersOnly) return undefined
  const reason = 'stdin/stdout nodes receive only integers, as in Maelstrom'
  if (modes.includes('long-strings')) return `It needs long strings, but ${reason}.`
  return modes.includes('string-values') ? `${capitalize(reason)}.` : undefined
}
