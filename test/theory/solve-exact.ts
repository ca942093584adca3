import type { InfectionModel, RoundLimit } from '../../lib/theory/delivery.ts'
import { solveToExtinction } from '../../lib/theory/exact/extinction.ts'
import type { GossipParams, ReachStats } from '../../lib/theory/exact/gossip-params.ts'
import { solveInfectAndDie } from '../../lib/theory/exact/infect-and-die.ts'
import { solveInfectForever } from '../../lib/theory/exact/infect-forever.ts'

/** Returns the final reach from the model's exact solver, with an unlimited budget. */
export function solveExact(params: GossipParams, rounds: RoundLimit, model: InfectionModel): ReachStats {
  if (rounds === 'inf') return solveToExtinction(params, Infinity) as ReachStats
  const solve = model === 'forever' ? solveInfectForever : solveInfectAndDie
  return solve(params, rounds, Infinity)?.at(-1) as ReachStats
}
