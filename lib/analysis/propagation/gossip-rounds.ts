import { quantile } from '../../common/collections.ts'
import { type IndexedTrace, memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { findGossipRounds } from '../../rules/checks/rounds/rounds.ts'
import { solveInfectAndDie } from '../../theory/exact/infect-and-die.ts'
import { solveInfectForever } from '../../theory/exact/infect-forever.ts'
import { hasPropagation, type NetworkView } from './network-view.ts'
import type { PresenceInterval, PropagatedValue } from './propagation.ts'
import { getOriginTime, presenceAt } from './propagation.ts'
import { carriesValue } from './traffic.ts'

/** The times of one value's events in one round, and the number of nodes expected to have it afterward. */
export type RoundActivity = {
  arrivals: number[]
  sends: number[]
  duplicates: number[]
  drops: number[]
  predicted: number | undefined
}

/** Without `intervalMs`, nodes forward on receipt and a round is one hop. `fanout` is undefined if it varies. */
type GossipSchedule = { intervalMs: number | undefined; fanout: number | undefined }

export function hasRounds(network: NetworkView): boolean {
  return (
    // Detecting the schedule reads the whole trace, which is too slow for every frame.
    !network.isLive &&
    hasPropagation(network) &&
    'broadcast' in network.trace.plan.contract &&
    detectSchedule(network) !== undefined
  )
}

/** Measures the interval and the fanout from the trace, because most tasks let the program choose them. */
export const detectSchedule = memoizePerRun((run: IndexedTrace): GossipSchedule | undefined => {
  const { configure } = run.trace.plan.contract
  const forwardsOnce =
    configure !== undefined && 'fanout' in configure && !('gossip_interval_ms' in configure)
  const rounds = findGossipRounds(run).filter(({ triggeredBy }) => forwardsOnce || triggeredBy === undefined)
  const fanout = findTypical(rounds.map(({ peers }) => peers.length))
  if (forwardsOnce) return { intervalMs: undefined, fanout }

  const previousRoundAt = new Map<string, number>()
  const gaps: number[] = []
  for (const { node, at } of rounds) {
    const gap = Math.round(at - (previousRoundAt.get(node) ?? at))
    if (gap > 0) gaps.push(gap)
    previousRoundAt.set(node, at)
  }
  const intervalMs = findTypical(gaps)
  return intervalMs === undefined ? undefined : { intervalMs, fanout }
})

const roundsByValue = new WeakMap<PropagatedValue, RoundActivity[]>()

/** From round 0, the client's write, to the round after the last arrival. */
export function listRounds(network: NetworkView, value: PropagatedValue): RoundActivity[] {
  const cached = roundsByValue.get(value)
  if (cached) return cached
  const intervalMs = detectSchedule(network)?.intervalMs
  const getRound = (at: number, hops: number) =>
    intervalMs === undefined || hops === 0 ? hops : 1 + Math.floor((at - getOriginTime(value)) / intervalMs)
  const arrivals = [...value.presence.values()].flatMap((intervals) => intervals.slice(0, 1))
  const lastRound = 1 + Math.max(0, ...arrivals.map(({ from, hops }) => getRound(from, hops)))
  const predictions = predictReach(network, lastRound)
  const rounds = Array.from(
    { length: lastRound + 1 },
    (_, round): RoundActivity => ({
      arrivals: [],
      sends: [],
      duplicates: [],
      drops: [],
      predicted: predictions?.[round],
    }),
  )

  for (const { from, hops } of arrivals) rounds[getRound(from, hops)]?.arrivals.push(from)
  // Two copies can arrive at the same instant, and only one of them is new.
  const credited = new Set<PresenceInterval>()
  for (const message of network.index.serverMessages) {
    const { src, dest, at } = message.event
    const round = rounds[getRound(at, 1 + (value.presence.get(src)?.[0]?.hops ?? 0))]
    if (round === undefined || !carriesValue(message, value)) continue
    round.sends.push(at)
    round.drops.push(...message.drops.map((drop) => drop.at))
    for (const delivery of message.deliveries) {
      const held = presenceAt(value, dest, delivery.at)
      if (held === undefined) continue
      if (delivery.at === held.from && src === held.source && !credited.has(held)) credited.add(held)
      else round.duplicates.push(delivery.at)
    }
  }
  roundsByValue.set(value, rounds)
  return rounds
}

/** A budget, in multiplications, that keeps computing the prediction within one frame. */
const maxEffort = 5e6

/** The calculator's model needs a fixed fanout, a full mesh, and no faults other than random loss. */
function predictReach(network: NetworkView, rounds: number): number[] | undefined {
  const { nodes, topology = {}, faults, loss = 0 } = network.trace.plan
  const { fanout, intervalMs } = detectSchedule(network) ?? {}
  const isFullMesh = Object.values(topology).every((neighbors) => neighbors.length >= nodes.length - 1)
  if (fanout === undefined || fanout >= nodes.length || !isFullMesh || faults.length > 0) return undefined
  const params = { nodes: nodes.length, fanout, loss, crashed: 0 }
  const reach =
    intervalMs === undefined
      ? solveInfectAndDie(params, rounds, maxEffort)
      : solveInfectForever(params, rounds, maxEffort)
  return reach?.map(({ missed }) => nodes.length - missed)
}

/** The number that at least three quarters of the samples equal, if there is one. */
function findTypical(samples: number[]): number | undefined {
  const median = quantile(samples, 0.5)
  return samples.filter((sample) => sample === median).length >= 0.75 * samples.length ? median : undefined
}
