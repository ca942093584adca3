import type { NetworkView } from './network-view.ts'
import { hasDroppedValue, healthAt, presenceAt } from './propagation.ts'
import type { ValueFlow } from './value-flow.ts'
import { listRivals } from './write-order.ts'

/** The highlighted link. `unsent` means that an expected message was never sent on it. */
export type FocusedLink = { from: string; to: string; unsent: boolean }

export type NodeMarker =
  | 'origin'
  | 'present'
  | 'pending'
  | 'never'
  | 'forgot'
  | 'removed'
  | 'replaced'
  | 'down'
  | 'paused'

export function getNodeMarker(
  network: NetworkView,
  { value, removedAt }: ValueFlow,
  node: string,
  at: number,
): NodeMarker {
  const { propagation, isLive } = network
  const state = healthAt(propagation, node, at)
  if (state !== 'up') return state
  if (value === undefined) return 'pending'
  const presence = presenceAt(value, node, at)
  if (presence !== undefined) return presence.hops === 0 ? 'origin' : 'present'
  const rivals = listRivals(network, value)
  if (rivals.some((rival) => presenceAt(rival, node, at))) return 'replaced'
  const intervals = value.presence.get(node) ?? []
  if (hasDroppedValue(value, node, at)) {
    const droppedAt = intervals.findLast(({ from }) => from <= at)?.to ?? at
    // Overwriting a key is normal, and a live run has no check that could flag it as a bug.
    const isIntended = removedAt <= droppedAt || (isLive && value.record !== undefined)
    return isIntended && healthAt(propagation, node, droppedAt) !== 'down' ? 'removed' : 'forgot'
  }
  if (intervals.some(({ from }) => from > at) || rivals.some(({ presence }) => presence.has(node)))
    return 'pending'
  // If the tombstone arrives first, a correct node never lists the element.
  if (removedAt <= at) return 'removed'
  return !isLive && (value.written?.at ?? 0) <= at ? 'never' : 'pending'
}
