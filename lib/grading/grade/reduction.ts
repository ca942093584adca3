import type { Plan } from '../../simulator/trace/plan.ts'

/**
 * Something that a plan has several of, and ways to do with only some of them. What comes is a fair plan if the whole
 * one is, save that what was left out may have been what made it fair: whoever uses it must try a right program, too.
 */
export type PlanReduction = {
  count(plan: Plan): number
  /** None where nothing would be left to ask, or where the network would fall apart. */
  keep(plan: Plan, isKept: (part: number) => boolean): Plan[]
}
