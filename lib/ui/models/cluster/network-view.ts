import { memoizeFold } from '../../../grading/checks/memoize-per-run.ts'
import { areNeighbors } from '../../../grading/checks/network/edges.ts'
import { findPartitionIntervals, type PartitionInterval } from '../../../grading/checks/partitions.ts'
import { getTopologyInUse } from '../../../grading/checks/values/missing-values.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { createTraceReader, foldEventsOfKind } from '../../../simulator/trace/incremental.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { foldIndex, indexTrace, type TraceIndex } from '../../../simulator/trace/trace-index.ts'
import { foldPropagation } from './build-propagation.ts'
import {
  getFirstAppearance,
  hasDroppedValue,
  healthAt,
  type PropagatedValue,
  type Propagation,
  presenceAt,
  removesElement,
  type ValueFailure,
} from './propagation.ts'
import { detectShape, type TopologyShape } from './topology-shape.ts'
import { type FlowMessages, foldFlowMessages } from './value-flow.ts'
import { listRivals } from './write-order.ts'

/** Data derived once from a trace and shared by all views of the run. */
export type NetworkView = {
  trace: Trace
  index: TraceIndex
  propagation: Propagation
  shape: TopologyShape
  partitions: PartitionInterval[]
  /** The run is still in progress, so anything that hasn't happened yet may still happen. */
  isLive: boolean
}

/** The messages that carry one value, or all messages if `value` is undefined. */
export type ValueFlow = FlowMessages & {
  value: PropagatedValue | undefined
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
  failure?: ValueFailure | undefined
}

export type NodeMarker =
  | 'origin'
  | 'fresh'
  | 'present'
  | 'pending'
  | 'never'
  | 'unexpected'
  | 'forgot'
  | 'removed'
  | 'replaced'
  | 'down'
  | 'paused'

export function buildNetworkView(trace: Trace): NetworkView {
  return createView(trace, indexTrace(trace), false)
}

/** Labels a finished playground run as it was labeled live, with clock skew, cut links and lost writes. */
export function toPlaygroundView(network: NetworkView): NetworkView {
  // A live view has a propagation table even if it's empty.
  return { ...network, isLive: network.propagation.values.length > 0 }
}

const liveRuns = new WeakMap<TraceIndex, { readIndex(trace: Trace): TraceIndex; lastEvent: TraceEvent }>()

/**
 * The view of a run in progress. If `trace` extends the trace of `previous`, with the same event objects, this reads
 * only the new events, and updates the data that both views share in place.
 */
export function buildLiveNetworkView(trace: Trace, previous?: NetworkView): NetworkView {
  const live = previous && liveRuns.get(previous.index)
  const isExtension = live !== undefined && trace.events[live.lastEvent.id] === live.lastEvent
  const readIndex = isExtension ? live.readIndex : createTraceReader(foldIndex(trace.plan))
  const index = readIndex(trace)
  const lastEvent = trace.events.at(-1)
  if (lastEvent) liveRuns.set(index, { readIndex, lastEvent })
  return createView(trace, index, true)
}

function createView(trace: Trace, index: TraceIndex, isLive: boolean): NetworkView {
  const { nodes, topology, until, allowsAnyLink } = trace.plan
  const run = { trace, index }
  // An idle cluster runs out of events, but its clock keeps going.
  const end = isLive && trace.end.kind === 'finished' ? until : trace.end.at
  return {
    trace,
    index,
    propagation: { ...getPropagation(run), end },
    shape: detectShape(nodes, allowsAnyLink ? getTopologyInUse(run) : topology),
    partitions: nodes.length > 1 ? findPartitionIntervals(listPartitionEvents(run)) : [],
    isLive,
  }
}

const getPropagation = memoizeFold(foldPropagation)
const listPartitionEvents = memoizeFold(() => foldEventsOfKind('partition', 'heal'))

/** Only the selected value's flow is kept, because a long run has hundreds of large ones. */
const lastFlows = new WeakMap<
  TraceIndex,
  { value: PropagatedValue | undefined; read(trace: Trace): FlowMessages }
>()

export function buildValueFlow(
  { trace, index, shape, isLive }: NetworkView,
  value: PropagatedValue | undefined,
): ValueFlow {
  let last = lastFlows.get(index)
  if (last === undefined || last.value !== value) {
    // A live view keeps moving on to new values, and can't afford to search all earlier messages for each.
    const from = isLive && value ? getFirstAppearance(value) : 0
    last = { value, read: createTraceReader(foldFlowMessages(value, from)) }
    lastFlows.set(index, last)
  }
  const flow = last.read(trace)
  const extraEdges = new Set(
    [...flow.links.values()].map(([first]) => [first?.from, first?.to].sort().join()),
  )
  for (const edge of shape.edges) extraEdges.delete(edge.toSorted().join())
  const ignoresTopology = extraEdges.size > maxExtraEdges
  return { ...flow, value, ignoresTopology, removedAt: findRemovalTime(index, value) }
}

function findRemovalTime({ operations }: TraceIndex, tracked: PropagatedValue | undefined): number {
  if (tracked === undefined) return Number.POSITIVE_INFINITY
  const removals = operations.filter(
    ({ request, reply }) => reply?.body.type !== 'error' && removesElement(request, tracked),
  )
  return Math.min(...removals.map(({ invokedAt }) => invokedAt))
}

export function getNodeMarker(
  network: NetworkView,
  { value, removedAt }: ValueFlow,
  node: string,
  { at, since, failure }: Pick<NetworkCursor, 'at' | 'since' | 'failure'>,
): NodeMarker {
  const { propagation, isLive } = network
  const state = healthAt(propagation, node, at)
  if (state !== 'up') return state
  if (value === undefined) return 'pending'
  const presence = presenceAt(value, node, at)
  if (presence !== undefined) {
    if (failure?.node === node && failure.unexpected === value) return 'unexpected'
    if (presence.hops === 0) return 'origin'
    return presence.from > since ? 'fresh' : 'present'
  }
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

export function isOutsideTopology(
  { trace: { plan } }: NetworkView,
  { from, to }: { from: string; to: string },
): boolean {
  return plan.topology !== undefined && !plan.allowsAnyLink && !areNeighbors(plan.topology, from, to)
}

/** Whether `from` has the value but never sends it to `to`, which never learns it. */
export function isUnsent({ links, value }: ValueFlow, from: string, to: string, at: number): boolean {
  if (value === undefined || value.presence.has(to) || links.has(`${from} ${to}`)) return false
  return presenceAt(value, from, at) !== undefined
}

/** The number of edges in a full mesh of six nodes. */
export const maxExtraEdges = 15
