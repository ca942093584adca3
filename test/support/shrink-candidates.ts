import { reductions, simplifyNetwork } from '../../lib/grading/grade/plan-reductions.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'

/** All plans that are one step smaller than this one: without one part of it, or with a tidier network. */
export function listShrinkCandidates(plan: Plan): Plan[] {
  const without = reductions.flatMap(({ count, keep }) =>
    Array.from({ length: count(plan) }, (_, left) => keep(plan, (part) => part !== left)).flat(),
  )
  return [...without, ...simplifyNetwork(plan)]
}
