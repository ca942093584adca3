import { maxBy, pairwise } from '../../common/collections.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { findCausingDelivery, type PresenceSpan } from '../../simulator/trace/replica-state.ts'
import { isOrigin, type PropagatedValue, presenceAt } from './propagation.ts'
import type { ValueFlow } from './value-flow.ts'

export type DirectedLink = { from: string; to: string }

/** The same for both directions of a link. */
export const getPairKey = ({ from, to }: DirectedLink) => (from < to ? `${from} ${to}` : `${to} ${from}`)

/** The link on which each node first got the value, and when (simulated ms), in order of arrival. */
export function listFirstDeliveries(value: PropagatedValue | undefined): (DirectedLink & { at: number })[] {
  return [...(value?.presence ?? [])].flatMap(([to, [first]]) => {
    if (!first?.delivery || isOrigin(first) || first.delivery.src === to) return []
    return { from: first.delivery.src, to, at: first.from }
  })
}

/** The nodes through which `node` got the copy that it has at time `at`. Empty if it has none. */
export function findPath(value: PropagatedValue | undefined, node: string | undefined, at: number): string[] {
  if (value === undefined || node === undefined) return []
  const presence = presenceAt(value, node, at)
  return presence ? tracePath(value, node, presence) : []
}

/** The nodes from the origin to `node`. The path starts later if a relay never stored the value. */
function tracePath(value: PropagatedValue, node: string, { delivery }: PresenceSpan): string[] {
  if (delivery === undefined || isClient(delivery.src)) return [node]
  const previous = findSenderSpan(value, delivery)
  return [...(previous ? tracePath(value, delivery.src, previous) : [delivery.src]), node]
}

/** The sender's last span before it sent this message. A handler's changes are recorded after its sends, so this compares causes. */
function findSenderSpan({ presence }: PropagatedValue, { src, cause: sendId = -1 }: EventOf<'deliver'>) {
  return presence.get(src)?.findLast(({ startEvent }) => (startEvent.cause ?? startEvent.id) < sendId)
}

/** The node-to-node hops from the origin, including those through relays that never stored the value. */
export function countHops(value: PropagatedValue, span: PresenceSpan, events: TraceEvent[]): number {
  let hops = 0
  let arrival = span.delivery
  while (arrival && !isClient(arrival.src)) {
    hops++
    const sender = findSenderSpan(value, arrival)
    arrival = sender ? sender.delivery : findCausingDelivery(arrival, events)
  }
  return hops
}

/** The node on `path` that had the value longest before it sent the copy that the next node stored, and for how many ms. */
export function findLongestWait(
  { value, links }: ValueFlow,
  path: string[],
): { node: string; ms: number } | undefined {
  const waits = pairwise(path).flatMap(([node, next]) => {
    const storedAt = value?.presence.get(next)?.[0]?.from
    const sent = links.get(`${node} ${next}`)?.[0]
    // After a drop, the delay isn't the sender's alone.
    if (!value || sent?.outcome !== 'arrives' || sent.endsAt !== storedAt) return []
    const presence = presenceAt(value, node, sent.sentAt)
    return presence && sent.sentAt > presence.from ? { node, ms: sent.sentAt - presence.from } : []
  })
  return maxBy(waits, ({ ms }) => ms)
}
