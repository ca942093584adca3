import { reductions, simplifyNetwork } from '../../lib/grading/shrink/plan-reductions.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'

/** Lists every plan one shrink step away: with one part removed, or with a simpler network. */
export function listShrinkCandidates(plan: Plan): Plan[] {
  const reduced = reductions.flatMap(({ count, keep }) =>
    Array.from({ length: count(plan) }, (_, omitted) => keep(plan, (part) => part !== omitted)).flat(),
  )
  return [...reduced, ...simplifyNetwork(plan)]
}
