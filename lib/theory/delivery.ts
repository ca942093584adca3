import { solveToExtinction } from './exact/extinction.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './exact/gossip-params.ts'
import { solveInfectAndDie } from './exact/infect-and-die.ts'
import { createConstantReach, solveInfectForever } from './exact/infect-forever.ts'
import { solveHybridExtinction } from './hybrid/extinction.ts'
import { estimateRounds, solveHybridRounds } from './hybrid/rounds.ts'

/** forever: an informed node sends in every round. once: it sends only in the round after it's informed. */
export type InfectionModel = 'forever' | 'once'

/** "inf" runs until no senders remain, so it requires the "once" model. */
export type RoundLimit = number | 'inf'

/** "estimate" is fast but rough, and only provides starting points for searches. */
export type SolverMethod = 'exact' | 'hybrid' | 'estimate'

/**
 * `byRound` is the reach after 0, 1, … rounds (for "inf", only the first and last), and `reach` is its last entry.
 * `messages` is the expected number sent, including lost messages and those sent to crashed nodes.
 */
export type DeliveryStats = { reach: ReachStats; byRound: ReachStats[]; messages: number }

/** The budget for an exact solution: about half a second. */
const maxMultiplications = 2.5e8
/** Larger clusters always exceed the budget. */
const maxExactNodes = 20_000

/** Computes how far a message spreads. The exact method returns undefined if it exceeds its budget. */
export function computeDelivery(
  params: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: 'hybrid' | 'estimate',
): DeliveryStats
export function computeDelivery(
  params: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: SolverMethod,
): DeliveryStats | undefined
export function computeDelivery(
  params: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: SolverMethod,
): DeliveryStats | undefined {
  const byRound = solveByRound(params, model, rounds, method)
  if (byRound === undefined) return undefined
  return {
    reach: byRound.at(-1) as ReachStats,
    byRound,
    messages: params.fanout * countSenders(byRound, countLiveNodes(params), model, rounds),
  }
}

function solveByRound(
  params: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: SolverMethod,
): ReachStats[] | undefined {
  const alive = countLiveNodes(params)
  if (method === 'exact' && alive > maxExactNodes && !reachesAllInOneRound(params)) return undefined
  if (rounds === 'inf') {
    if (model === 'forever') throw new RangeError('The "forever" model requires a round limit.')
    const initial = createConstantReach(alive, 0)
    if (reachesAllInOneRound(params)) return [...initial, { pAll: 1, pMiss: 0, missed: 0 }]
    const end =
      method === 'exact' ? solveToExtinction(params, maxMultiplications) : solveHybridExtinction(params)
    return end && [...initial, end]
  }
  if (reachesAllInOneRound(params)) {
    return createConstantReach(alive, rounds).map((reach, round) =>
      round === 0 ? reach : { pAll: 1, pMiss: 0, missed: 0 },
    )
  }
  const senders = model === 'forever' ? 'all' : 'fresh'
  if (method === 'estimate') return estimateRounds(params, rounds, senders)
  if (method === 'hybrid') return solveHybridRounds(params, rounds, senders)
  return (model === 'forever' ? solveInfectForever : solveInfectAndDie)(params, rounds, maxMultiplications)
}

function reachesAllInOneRound({ nodes, fanout, loss }: GossipParams): boolean {
  return fanout === nodes - 1 && loss === 0
}

/** The expected number of senders, summed over all rounds. */
function countSenders(
  byRound: ReachStats[],
  alive: number,
  model: InfectionModel,
  rounds: RoundLimit,
): number {
  const informed = byRound.map(({ missed }) => alive - missed)
  if (rounds === 'inf') return informed.at(-1) ?? 0
  const before = informed.slice(0, -1)
  return model === 'once' ? (before.at(-1) ?? 0) : before.reduce((sum, number) => sum + number, 0)
}
