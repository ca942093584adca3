import { groupBy } from '../../common/collections.ts'
import type { GossipRound } from '../../rules/checks/rounds/rounds.ts'
import type { NetworkView } from './network-view.ts'
import { getOriginTime, type PropagatedValue } from './propagation.ts'
import type { ReachModel, SendRule } from './sample-reach.ts'
import { carriesValue } from './traffic.ts'

/** Without `intervalMs`, nodes forward on receipt and a round is one hop. `fanout` is undefined if it varies. */
export type GossipSchedule = {
  intervalMs: number | undefined
  fanout: number | undefined
  rounds: GossipRound[]
}

/**
 * The model of one value's spread, or undefined if the run isn't plain push or push-pull on a full mesh, with no faults other
 * than random loss. It takes each timer's phase from the trace, because a `configure` can put timers in lockstep too.
 */
export function fitReachModel(
  network: NetworkView,
  value: PropagatedValue,
  { intervalMs, fanout, rounds }: GossipSchedule,
): ReachModel | undefined {
  const { plan } = network.trace
  const { nodes, topology = {}, latency, loss = 0 } = plan
  const isFullMesh = Object.values(topology).every((neighbors) => neighbors.length >= nodes.length - 1)
  const hasFaults =
    plan.faults.length > 0 || plan.duplicate || plan.reorder || plan.links || plan.deliveryDelays
  const [source] = value.presence.keys()
  if (source === undefined || fanout === undefined || fanout >= nodes.length || !isFullMesh || hasFaults)
    return undefined
  const rule =
    intervalMs === undefined ? fitForwarding(rounds) : fitTimers(network, value, rounds, intervalMs)
  return rule && { nodes: nodes.length, source: nodes.indexOf(source), fanout, loss, latency, rule }
}

function fitForwarding(rounds: GossipRound[]): SendRule {
  const skipsSender = rounds.every(({ peers, triggeredBy }) => peers.every((peer) => peer !== triggeredBy))
  return { kind: 'once', skipsSender }
}

/** Requires that a node pushes the value on every tick until the last arrival. */
function fitTimers(
  network: NetworkView,
  value: PropagatedValue,
  rounds: GossipRound[],
  intervalMs: number,
): SendRule | undefined {
  const { nodes, latency } = network.trace.plan
  const writtenAt = getOriginTime(value)
  const lastArrivalAt = Math.max(...[...value.presence.values()].map(([first]) => first?.from ?? 0))
  const roundsByNode = groupBy(
    rounds.filter(({ at }) => at >= writtenAt),
    ({ node }) => node,
  )
  const exchange = detectExchange(network, rounds)
  if (exchange === undefined) return undefined

  const firstTicks: number[] = []
  for (const node of nodes) {
    const arrival = value.presence.get(node)?.[0]
    const ticks = roundsByNode.get(node)?.filter(({ sends }) => sends[0].event.id > (arrival?.startId ?? -1))
    if (ticks?.[0] === undefined) return undefined
    const waitMs = ticks[0].at - writtenAt
    // The source waits a whole interval if it ticked at the instant of the write, but before it.
    firstTicks.push(arrival?.hops === 0 ? waitMs : waitMs % intervalMs)
    // A node that is silent while it has nothing to push doesn't pull either.
    const idleMs = (roundsByNode.get(node)?.[0]?.at ?? 0) - writtenAt
    if (exchange === 'push-pull' && Math.round(idleMs) > intervalMs) return undefined
    if (arrival === undefined) continue
    if (Math.round(ticks[0].at - arrival.from) > intervalMs) return undefined
    for (let due = ticks[0].at; due < lastArrivalAt; due += intervalMs) {
      const tick = ticks.shift()
      if (!tick || Math.abs(tick.at - due) > 1 || !tick.sends.every((sent) => carriesValue(sent, value)))
        return undefined
    }
  }
  const pulls = exchange === 'push-pull'
  // If every push or every reply arrives exactly on a tick, the result depends on the order of simultaneous events.
  const isLockstep = new Set(firstTicks.map((at) => at % intervalMs)).size === 1
  if (isLockstep && latency.kind === 'constant' && (latency.ms * (pulls ? 2 : 1)) % intervalMs === 0)
    return undefined
  return { kind: 'periodic', intervalMs, firstTicks, pulls }
}

/** Undefined if a node got any value from a message other than a round's push or the direct reply to one. */
function detectExchange({ index, propagation }: NetworkView, rounds: GossipRound[]) {
  const pushes = rounds.flatMap(({ sends }) => sends).flatMap(({ deliveries }) => deliveries)
  const pushers = new Map(pushes.map(({ id, src }) => [id, src]))
  const replies = index.serverMessages
    .filter(({ event }) => pushers.get(event.cause ?? -1) === event.dest)
    .flatMap(({ deliveries }) => deliveries)
  const arrivals = propagation.values.flatMap(({ presence }) =>
    [...presence].flatMap(([node, [first]]) =>
      first?.hops ? [`${first.source} ${node} ${first.from}`] : [],
    ),
  )
  const explainsArrivals = (deliveries: typeof pushes) => {
    const keys = new Set(deliveries.map(({ src, dest, at }) => `${src} ${dest} ${at}`))
    return arrivals.every((arrival) => keys.has(arrival))
  }
  if (explainsArrivals(pushes)) return 'push'
  return explainsArrivals([...pushes, ...replies]) ? 'push-pull' : undefined
}
