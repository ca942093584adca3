import type { Plan } from '../../simulator/trace/plan.ts'

/**
 * Shrinks a plan by removing parts of one kind, such as nodes or faults. The result may be impossible for any program
 * to pass, so callers must also try it with a correct one.
 */
export type PlanReduction = {
  count(plan: Plan): number
  /** Returns no candidates if the plan would have no requests or a disconnected topology. */
  keep(plan: Plan, isKept: (part: number) => boolean): Plan[]
}
