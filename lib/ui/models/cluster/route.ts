import { maxBy, pairwise } from '../../../common/collections.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { tracePath } from './delivery.ts'
import type { FocusedLink } from './node-marker.ts'
import { type PropagatedValue, presenceAt } from './propagation.ts'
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

/**
 * Maps each node to the node that first delivered the value to it, or else to one that tried to or should have.
 * The result has no cycles. It covers the whole run, so that nodes don't move during playback.
 */
export function findRouteParents(
  nodes: string[],
  { value, links }: ValueFlow,
  focus: FocusedLink | undefined,
): Map<string, string> {
  const attempts = [focus, ...[...links.values()].map(([first]) => first)].flatMap((link) =>
    link && !value?.presence.has(link.to) ? link : [],
  )
  const parents = new Map<string, string>()
  for (const { from, to } of [...listFirstDeliveries(value), ...attempts]) {
    if (parents.has(to) || !nodes.includes(from) || !nodes.includes(to)) continue
    let ancestor: string | undefined = from
    while (ancestor !== undefined && ancestor !== to) ancestor = parents.get(ancestor)
    if (ancestor === undefined) parents.set(to, from)
  }
  return parents
}

/** How many nodes the value first reached in 0, 1, 2 or more hops, by time `at`. The length doesn't depend on `at`. */
export function countArrivalsByHop({ presence }: PropagatedValue, at: number): number[] {
  const arrivals = [...presence.values()].flatMap(([first]) => first ?? [])
  const length = Math.max(0, ...arrivals.map(({ hops }) => hops + 1))
  return Array.from(
    { length },
    (_, hop) => arrivals.filter(({ hops, from }) => hops === hop && from <= at).length,
  )
}
