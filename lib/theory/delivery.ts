import { solveToExtinction } from './extinction.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './gossip-params.ts'
import { solveHybridExtinction } from './hybrid/extinction.ts'
import { estimateRounds, solveHybridRounds } from './hybrid/rounds.ts'
import { solveInfectAndDie } from './infect-and-die.ts'
import { createConstantReach, solveInfectForever } from './infect-forever.ts'

/** forever: an informed node sends in every round. once: only in the round after it learned. */
export type InfectionModel = 'forever' | 'once'

/** How many rounds there are; "inf": until nobody is left to send, which only comes where each sends once. */
export type RoundLimit = number | 'inf'

/** A sketch is good for a first guess, and nobody is shown it. */
export type SolverMethod = 'exact' | 'hybrid' | 'sketch'

/**
 * `reach` is what it comes to, `byRound` the reach after 0, 1, … rounds (with "inf" only beginning and end), and
 * `messages` the expected number sent, those included that are lost or go to the crashed.
 */
export type DeliveryStats = { reach: ReachStats; byRound: ReachStats[]; messages: number }

/** Multiplications that an exact answer may take before the hybrid is asked: about half a second. */
const affordable = 2.5e8
/** With more live nodes it takes longer in any case. */
const mostAlive = 20_000

/** What becomes of a message. With the exact method undefined where that would take too long. */
export function computeDelivery(
  spread: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: 'hybrid' | 'sketch',
): DeliveryStats
export function computeDelivery(
  spread: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: SolverMethod,
): DeliveryStats | undefined
export function computeDelivery(
  spread: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: SolverMethod,
): DeliveryStats | undefined {
  const byRound = reachByRound(spread, model, rounds, method)
  if (byRound === undefined) return undefined
  return {
    reach: byRound.at(-1) as ReachStats,
    byRound,
    messages: spread.fanout * sendings(byRound, countLiveNodes(spread), model, rounds),
  }
}

function reachByRound(
  spread: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  method: SolverMethod,
): ReachStats[] | undefined {
  const alive = countLiveNodes(spread)
  if (method === 'exact' && alive > mostAlive && !reachesAllAtOnce(spread)) return undefined
  if (rounds === 'inf') {
    if (model === 'forever') throw new RangeError('who sends in every round never stops')
    const first = createConstantReach(alive, 0)
    if (reachesAllAtOnce(spread)) return [...first, { pAll: 1, pMiss: 0, missed: 0 }]
    const end = method === 'exact' ? solveToExtinction(spread, affordable) : solveHybridExtinction(spread)
    return end && [...first, end]
  }
  if (reachesAllAtOnce(spread)) {
    return createConstantReach(alive, rounds).map((reach, round) =>
      round === 0 ? reach : { pAll: 1, pMiss: 0, missed: 0 },
    )
  }
  const senders = model === 'forever' ? 'all' : 'fresh'
  if (method === 'sketch') return estimateRounds(spread, rounds, senders)
  if (method === 'hybrid') return solveHybridRounds(spread, rounds, senders)
  return (model === 'forever' ? solveInfectForever : solveInfectAndDie)(spread, rounds, affordable)
}

/** Whoever sends to all others, and loses nothing, needs no chain to be worked out. */
function reachesAllAtOnce({ nodes, fanout, loss }: GossipParams): boolean {
  return fanout === nodes - 1 && loss === 0
}

/** How many times a node is expected to send: in each round the informed; or each of the informed once. */
function sendings(byRound: ReachStats[], alive: number, model: InfectionModel, rounds: RoundLimit): number {
  const informed = byRound.map(({ missed }) => alive - missed)
  if (rounds === 'inf') return informed.at(-1) ?? 0
  const before = informed.slice(0, -1)
  return model === 'once' ? (before.at(-1) ?? 0) : before.reduce((sum, number) => sum + number, 0)
}
