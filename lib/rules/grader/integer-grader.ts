import { capitalize } from '../../common/format.ts'
import { hasValueFields, toIntegerPlan } from '../../simulator/trace/integer-values.ts'
import { holds } from '../checks/finding.ts'
import type { Check, Grader } from './grader.ts'

/** Makes every scenario use integer values. Applying it twice changes nothing. */
export function toIntegerGrader(grader: Grader): Grader {
  const { contract, scenarios, checks } = grader
  if (!hasValueFields(contract)) return grader
  return {
    ...grader,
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

/** Why a check doesn't apply to this kind of program. It's reported as skipped, unless it's the only one that fails. */
export function explainNotApplicable({ integersOnly }: Grader, { modes }: Check): string | undefined {
  if (!integersOnly) return undefined
  const reason = 'stdin/stdout nodes receive only integers, as in Maelstrom'
  if (modes.includes('long-strings')) return `It needs long strings, but ${reason}.`
  return modes.includes('string-values') ? `${capitalize(reason)}.` : undefined
}
