import { solveToExtinction } from './exact/extinction.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './exact/gossip-params.ts'
import { solveInfectAndDie } from './exact/infect-and-die.ts'
import { createConstantReach, solveInfectForever } from './exact/infect-forever.ts'
import type { SendLimit } from './exact/send-limit.ts'
import { solveHybridExtinction } from './hybrid/extinction.ts'
import { solveHybridRounds } from './hybrid/rounds.ts'

/** forever: an informed node sends in every round. once: it sends only in the round after it's informed. */
export type InfectionModel = 'forever' | 'once'

/** "inf" runs until no senders remain, so it requires the "once" model or a send limit. */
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

/** One way to configure gossip. Only the "forever" model takes `maxSends`. */
export type GossipSetting = GossipParams & SendLimit & { model: InfectionModel; rounds: RoundLimit }

/** Uses the exact solver if it fits its budget. */
export function solveDelivery(setting: GossipSetting): {
  method: 'exact' | 'hybrid'
  delivery: DeliveryStats
} {
  const delivery = computeDelivery(setting, 'exact')
  if (delivery !== undefined) return { method: 'exact', delivery }
  return { method: 'hybrid', delivery: computeDelivery(setting, 'hybrid') }
}

/**
 * Computes how far a message spreads. The exact method returns undefined if it exceeds its budget. Throws a RangeError
 * if both sends and rounds are limited, which has no solver, or if the nodes would never stop.
 */
export function computeDelivery(setting: GossipSetting, method: 'hybrid' | 'estimate'): DeliveryStats
export function computeDelivery(setting: GossipSetting, method: SolverMethod): DeliveryStats | undefined
export function computeDelivery(setting: GossipSetting, method: SolverMethod): DeliveryStats | undefined {
  const solved = solveByRound(setting, method)
  if (solved === undefined) return undefined
  const byRound = isDeliveryCertain(setting) ? solved : solved.map(keepMissPossible)
  const sends = setting.fanout === 0 ? 0 : (setting.maxSends ?? setting.fanout)
  return {
    reach: byRound.at(-1) as ReachStats,
    byRound,
    messages: sends * countSenders(setting, byRound),
  }
}

/** Unless the source sends to every peer at once, all senders might skip the same node in every round. */
export function isDeliveryCertain(params: GossipParams & SendLimit): boolean {
  return countLiveNodes(params) === 1 || reachesAllInOneRound(params)
}

/** A tiny probability underflows to 0, which would claim certainty. */
function keepMissPossible({ pAll, pMiss, missed }: ReachStats): ReachStats {
  return {
    pAll: Math.min(1, pAll),
    pMiss: Math.max(pMiss, Number.MIN_VALUE),
    missed: Math.max(missed, Number.MIN_VALUE),
  }
}

function solveByRound(setting: GossipSetting, method: SolverMethod): ReachStats[] | undefined {
  const { model, rounds } = setting
  const alive = countLiveNodes(setting)
  if (method === 'exact' && alive > maxExactNodes && !reachesAllInOneRound(setting)) return undefined
  if (rounds === 'inf') {
    if (model === 'forever' && setting.maxSends === undefined)
      throw new RangeError('The "forever" model requires a round limit or a send limit.')
    const initial = createConstantReach(alive, 0)
    if (reachesAllInOneRound(setting)) return [...initial, { pAll: 1, pMiss: 0, missed: 0 }]
    const end =
      method === 'exact' ? solveToExtinction(setting, maxMultiplications) : solveHybridExtinction(setting)
    return end && [...initial, end]
  }
  if (setting.maxSends !== undefined) throw new RangeError('A send limit requires unlimited rounds.')
  if (reachesAllInOneRound(setting)) {
    return createConstantReach(alive, rounds).map((reach, round) =>
      round === 0 ? reach : { pAll: 1, pMiss: 0, missed: 0 },
    )
  }
  const senders = model === 'forever' ? 'all' : 'fresh'
  if (method !== 'exact') return solveHybridRounds(setting, rounds, senders, method)
  return (model === 'forever' ? solveInfectForever : solveInfectAndDie)(setting, rounds, maxMultiplications)
}

function reachesAllInOneRound({ nodes, fanout, loss, maxSends = fanout }: GossipParams & SendLimit): boolean {
  return Math.min(fanout, maxSends) === nodes - 1 && loss === 0
}

/** The expected number of senders, summed over all rounds. */
function countSenders(setting: GossipSetting, byRound: ReachStats[]): number {
  const { model, rounds } = setting
  const alive = countLiveNodes(setting)
  const informed = byRound.map(({ missed }) => alive - missed)
  if (rounds === 'inf') return informed.at(-1) ?? 0
  const before = informed.slice(0, -1)
  return model === 'once' ? (before.at(-1) ?? 0) : before.reduce((sum, number) => sum + number, 0)
}
