import { type Amount, describeAmount } from '../course/track/limits.ts'
import type { Plan } from '../simulator/trace/plan.ts'

/** A sentence that says which limit a failing run tests, or none if it isn't a limit run. */
export function describeLimit(plan: Plan, passesWith?: number): string[] {
  const limit = plan.limit as Amount | undefined
  if (limit === undefined) return []
  if (passesWith === undefined)
    return [`This run has ${describeAmount(limit)}, which the task's limits allow.`]
  const passing = describeAmount({ ...limit, amount: passesWith })
  return [`The run passes with ${passing}, and fails with ${describeAmount(limit)}.`]
}
