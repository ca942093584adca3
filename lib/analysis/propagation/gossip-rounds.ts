import { quantile } from '../../common/collections.ts'
import { type IndexedTrace, memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { findGossipRounds } from '../../rules/checks/rounds/rounds.ts'
import { hasPropagation, type NetworkView } from './network-view.ts'
import type { PresenceInterval, PropagatedValue } from './propagation.ts'
import { getOriginTime, presenceAt } from './propagation.ts'
import { fitReachModel, type GossipSchedule } from './reach-model.ts'
import { type ReachModel, sampleReach } from './sample-reach.ts'
import { carriesValue } from './traffic.ts'

/** The times of one value's events in one round. */
export type RoundActivity = {
  arrivals: number[]
  sends: number[]
  duplicates: number[]
  drops: number[]
}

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
  if (forwardsOnce) return { intervalMs: undefined, fanout, rounds }

  const previousRoundAt = new Map<string, number>()
  const gaps: number[] = []
  for (const { node, at } of rounds) {
    const gap = Math.round(at - (previousRoundAt.get(node) ?? at))
    if (gap > 0) gaps.push(gap)
    previousRoundAt.set(node, at)
  }
  const intervalMs = findTypical(gaps)
  return intervalMs === undefined ? undefined : { intervalMs, fanout, rounds }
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
  const rounds = Array.from(
    { length: lastRound + 1 },
    (): RoundActivity => ({
      arrivals: [],
      sends: [],
      duplicates: [],
      drops: [],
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

/** `reach` is the number of nodes that are expected to have the value after each round. */
type ReachPrediction = { model: ReachModel; reach: number[] }

const predictionsByValue = new WeakMap<PropagatedValue, ReachPrediction | undefined>()

export function predictReach(network: NetworkView, value: PropagatedValue): ReachPrediction | undefined {
  if (!predictionsByValue.has(value)) {
    const schedule = detectSchedule(network)
    const model = schedule && fitReachModel(network, value, schedule)
    const reach = model && sampleReach(model, listRounds(network, value).length - 1)
    predictionsByValue.set(value, model && reach && { model, reach })
  }
  return predictionsByValue.get(value)
}

/** The number that at least three quarters of the samples equal, if there is one. */
function findTypical(samples: number[]): number | undefined {
  const median = quantile(samples, 0.5)
  return samples.filter((sample) => sample === median).length >= 0.75 * samples.length ? median : undefined
}
