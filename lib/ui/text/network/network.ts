import { areNeighbors } from '../../../grading/checks/network/edges.ts'
import { findPartitions, type PartitionInterval } from '../../../grading/checks/network/partitions.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { indexTrace, type TraceIndex } from '../../../simulator/trace/trace-index.ts'
import { buildPropagation } from '../propagation/build.ts'
import {
  hasDroppedValue,
  healthAt,
  type PropagatedValue,
  type Propagation,
  presenceAt,
} from '../propagation/propagation.ts'
import { detectShape, type TopologyShape } from './shape.ts'
import { findMessagesCarrying, listTransmissions, type ValueTransmission } from './transmissions.ts'

/** Data derived once from a trace and shared by all views of the run. */
export type NetworkView = {
  trace: Trace
  index: TraceIndex
  propagation: Propagation
  shape: TopologyShape
  partitions: PartitionInterval[]
}

/** The messages that carry one value, or all messages if `value` is undefined. */
export type ValueFlow = {
  value: PropagatedValue | undefined
  /** Message numbers, including client traffic. Undefined means all messages. */
  messages: Set<number> | undefined
  transmissions: ValueTransmission[]
  /** Directed links that were used, keyed like "n1 n2". */
  links: Set<string>
  /** So many links lie outside the topology that drawing them would obscure its shape. */
  ignoresTopology: boolean
  /** When a client first removed the value from a set. Infinity if none did. */
  removedAt: number
}

/** The highlighted link. `unsent` means that an expected message was never sent on it. */
export type FocusedLink = { from: string; to: string; unsent: boolean }

/** The playback position and selection. Values learned after `since` are highlighted as new. */
export type NetworkCursor = {
  at: number
  since: number
  node: string | undefined
  focus: FocusedLink | undefined
}

export type NodeMarker =
  | 'origin'
  | 'fresh'
  | 'present'
  | 'pending'
  | 'never'
  | 'forgot'
  | 'removed'
  | 'down'
  | 'paused'

export function buildNetworkView(trace: Trace): NetworkView {
  const index = indexTrace(trace)
  const { nodes, topology } = trace.plan
  return {
    trace,
    index,
    propagation: buildPropagation(trace),
    shape: detectShape(nodes, topology),
    partitions: findPartitions({ trace, index }),
  }
}

export function buildValueFlow(
  { trace, index, shape }: NetworkView,
  value: PropagatedValue | undefined,
): ValueFlow {
  const messages = value && findMessagesCarrying(index, value)
  // Include messages that evicted the value without containing it, such as a newer write to the same key.
  for (const event of messages === undefined ? [] : trace.events) {
    const cause = event.kind === 'forget' && event.value === value?.value && trace.events[event.cause ?? -1]
    if (cause && cause.kind === 'deliver') messages?.add(cause.message)
  }
  const transmissions = listTransmissions(index, messages)
  const links = new Set(transmissions.map(({ from, to }) => `${from} ${to}`))
  const extraEdges = new Set(transmissions.map(({ from, to }) => [from, to].sort().join()))
  for (const edge of shape.edges) extraEdges.delete(edge.toSorted().join())
  const ignoresTopology = extraEdges.size > maxExtraEdges
  return { value, messages, transmissions, links, ignoresTopology, removedAt: findRemovalTime(index, value) }
}

/** A client removes an element with an accepted `remove`, or by merging a tombstone for it. */
function findRemovalTime({ operations }: TraceIndex, tracked: PropagatedValue | undefined): number {
  if (tracked === undefined) return Number.POSITIVE_INFINITY
  const removals = operations.filter(({ request, reply }) => {
    const elements = request.type === 'remove' ? [request.element] : request.remove_set
    return reply?.body.type !== 'error' && Array.isArray(elements) && elements.includes(tracked.value)
  })
  return Math.min(...removals.map(({ invokedAt }) => invokedAt))
}

export function getNodeMarker(
  { propagation }: NetworkView,
  { value, removedAt }: ValueFlow,
  node: string,
  { at, since }: Pick<NetworkCursor, 'at' | 'since'>,
): NodeMarker {
  const state = healthAt(propagation, node, at)
  if (state !== 'up') return state
  if (value === undefined) return 'pending'
  const presence = presenceAt(value, node, at)
  if (presence !== undefined) {
    if (value.written?.node === node && presence.hops === 0) return 'origin'
    return presence.from > since ? 'fresh' : 'present'
  }
  const intervals = value.presence.get(node) ?? []
  if (hasDroppedValue(value, node, at)) {
    const droppedAt = intervals.findLast(({ from }) => from <= at)?.to ?? at
    return removedAt <= droppedAt && healthAt(propagation, node, droppedAt) !== 'down' ? 'removed' : 'forgot'
  }
  if (intervals.some(({ from }) => from > at)) return 'pending'
  // A node that gets the tombstone first is right never to list the element.
  if (removedAt <= at) return 'removed'
  return (value.written?.at ?? 0) <= at ? 'never' : 'pending'
}

export function isOutsideTopology(
  { trace: { plan } }: NetworkView,
  { from, to }: { from: string; to: string },
): boolean {
  return plan.topology !== undefined && !areNeighbors(plan.topology, from, to)
}

/** Whether `from` has the value but never sends it to `to`, which never learns it. */
export function isUnsent({ links, value }: ValueFlow, from: string, to: string, at: number): boolean {
  if (value === undefined || value.presence.has(to) || links.has(`${from} ${to}`)) return false
  return presenceAt(value, from, at) !== undefined
}

/** The number of edges in a full mesh of six nodes. */
const maxExtraEdges = 15
