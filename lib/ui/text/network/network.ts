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

/** All that is asked of a run whenever something is drawn, read from its trace once. */
export type NetworkView = {
  trace: Trace
  index: TraceIndex
  propagation: Propagation
  shape: TopologyShape
  partitions: PartitionInterval[]
}

/** The way of one value through a run, or all messages where nobody wrote a value. */
export type ValueFlow = {
  value: PropagatedValue | undefined
  /** By their numbers, those from and to clients too; undefined where all are meant. */
  messages: Set<number> | undefined
  transmissions: ValueTransmission[]
  /** From which node to which any of them went: "n1 n2". */
  links: Set<string>
  /** Whether so many of those are no edges of the shape that, drawn, they'd hide it. */
  isCluttered: boolean
}

/** An edge on which the eye is to rest; `unsent` where nothing went over it and something should have. */
export type FocusedLink = { from: string; to: string; unsent: boolean }

/** A moment of a run: what was learned after `since` is new; `node` is the one in question. */
export type NetworkCursor = {
  at: number
  since: number
  node: string | undefined
  focus: FocusedLink | undefined
}

export type NodeMarker = 'origin' | 'fresh' | 'knows' | 'waits' | 'never' | 'forgot' | 'down' | 'still'

export function buildNetworkView(trace: Trace): NetworkView {
  const facts = indexTrace(trace)
  const { nodes, topology } = trace.plan
  const propagation = buildPropagation(trace)
  return {
    trace,
    index: facts,
    propagation,
    shape: detectShape(nodes, topology),
    partitions: findPartitions({ trace, index: facts }),
  }
}

export function buildValueFlow(
  { trace, index, shape }: NetworkView,
  value: PropagatedValue | undefined,
): ValueFlow {
  const messages = value && findMessagesCarrying(index, value.value, trace.plan)
  // What made a node give the value up need not name it: another write under its key, say.
  for (const event of messages === undefined ? [] : trace.events) {
    const cause = event.kind === 'forget' && event.value === value?.value && trace.events[event.cause ?? -1]
    if (cause && cause.kind === 'deliver') messages?.add(cause.message)
  }
  const carriages = listTransmissions(index, messages)
  const links = new Set(carriages.map(({ from, to }) => `${from} ${to}`))
  const across = new Set([...links].map((link) => link.split(' ').sort().join()))
  for (const edge of shape.edges) across.delete(edge.toSorted().join())
  return { value, messages, transmissions: carriages, links, isCluttered: across.size > mostAcross }
}

/** What is to be seen of a node at a moment. What it learned after `since` is new. */
export function getNodeMarker(
  { propagation }: NetworkView,
  { value }: ValueFlow,
  node: string,
  { at, since }: Pick<NetworkCursor, 'at' | 'since'>,
): NodeMarker {
  const state = healthAt(propagation, node, at)
  if (state !== 'up') return state === 'down' ? 'down' : 'still'
  if (value === undefined) return 'waits'
  const known = presenceAt(value, node, at)
  if (known !== undefined) {
    if (value.written?.node === node && known.hops === 0) return 'origin'
    return known.from > since ? 'fresh' : 'knows'
  }
  if (hasDroppedValue(value, node, at)) return 'forgot'
  const stretches = value.presence.get(node) ?? []
  if (stretches.some(({ from }) => from > at)) return 'waits'
  return (value.written?.at ?? 0) <= at ? 'never' : 'waits'
}

/** Whether a message went between two nodes that the topology doesn't make neighbours. */
export function isOutsideTopology(
  { trace: { plan } }: NetworkView,
  { from, to }: { from: string; to: string },
): boolean {
  return plan.topology !== undefined && !areNeighbors(plan.topology, from, to)
}

/** Whether a value should have gone from a node that knows it to a neighbour that never learns it, and never did. */
export function isUnsent({ links, value }: ValueFlow, from: string, to: string, at: number): boolean {
  if (value === undefined || value.presence.has(to) || links.has(`${from} ${to}`)) return false
  return presenceAt(value, from, at) !== undefined
}

/** As many as there are between six nodes. */
const mostAcross = 15
