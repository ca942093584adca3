import { maxBy, pairwise } from '../../common/collections.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { type PresenceInterval, type PropagatedValue, presenceAt } from './propagation.ts'
import type { ValueFlow } from './value-flow.ts'

export type DirectedLink = { from: string; to: string }

/** The same for both directions of a link. */
export const getPairKey = ({ from, to }: DirectedLink) => (from < to ? `${from} ${to}` : `${to} ${from}`)

/** The link on which each node first got the value, and when (simulated ms), in order of arrival. */
export function listFirstDeliveries(value: PropagatedValue | undefined): (DirectedLink & { at: number })[] {
  return [...(value?.presence ?? [])].flatMap(([to, [first]]) => {
    if (first?.source === undefined || isClient(first.source) || first.source === to) return []
    return { from: first.source, to, at: first.from }
  })
}

/** The nodes through which `node` got the copy that it has at time `at`. Empty if it has none. */
export function findPath(value: PropagatedValue | undefined, node: string | undefined, at: number): string[] {
  if (value === undefined || node === undefined) return []
  const presence = presenceAt(value, node, at)
  return presence ? tracePath(value, node, presence) : []
}

/** The nodes from the origin to `node`. The path starts later if a relay never stored the value. */
function tracePath(value: PropagatedValue, node: string, { source, from, hops }: PresenceInterval): string[] {
  if (source === undefined || isClient(source)) return [node]
  const previous = value.presence
    .get(source)
    ?.findLast((interval) => interval.from <= from && interval.hops < hops)
  return [...(previous ? tracePath(value, source, previous) : [source]), node]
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
