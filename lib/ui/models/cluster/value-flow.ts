import { areNeighbors } from '../../../grading/checks/network/edges.ts'
import { type Body, isClient, type Value } from '../../../simulator/protocol/message.ts'
import type { DropReason, EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import { createTraceReader, type TraceFold } from '../../../simulator/trace/incremental.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { containsValue, type TraceIndex } from '../../../simulator/trace/trace-index.ts'
import { findLatencyFault } from './active-faults.ts'
import type { NetworkView } from './network-view.ts'
import {
  getFirstAppearance,
  type PresenceInterval,
  type PropagatedValue,
  presenceAt,
  removesElement,
} from './propagation.ts'

/** A message between two nodes. `endsAt` is Infinity if it's still in flight when the run ends. */
export type ValueTransmission = {
  from: string
  to: string
  sentAt: number
  endsAt: number
  outcome: 'arrives' | DropReason
  type: string
  /** Includes an ack that was sent as a message of its own. */
  isReply: boolean
  /** The message made its receiver drop the value, but doesn't contain it. */
  isEviction?: true
}

/** An ack names a value without being a copy of it. One that isn't a reply can only be recognized by its type. */
export const isAck = (body: Body) => body.in_reply_to !== undefined || /(^|_)(ack|ok)$/.test(body.type)

type FlowMessages = {
  /** Message numbers, including client traffic. Undefined means all messages. */
  messages: Set<number> | undefined
  /** Node-to-node messages in send order. */
  transmissions: ValueTransmission[]
  /** The transmissions on each directed link that was used, keyed like "n1 n2". */
  links: Map<string, ValueTransmission[]>
}

/** Collects the messages that carry `value` and were sent at `from` or later, or all messages if there's no value. */
function foldFlowMessages(value: PropagatedValue | undefined, from: number): TraceFold<FlowMessages> {
  const flow: FlowMessages = { messages: value && new Set(), transmissions: [], links: new Map() }
  const payload = value && toPayloadValue(value)
  const undelivered = new Map<number, ValueTransmission>()

  function addMessage({ message, src, dest, at, body }: EventOf<'send'>): ValueTransmission | undefined {
    flow.messages?.add(message)
    if (src === dest || isClient(src) || isClient(dest)) return undefined
    const transmission: ValueTransmission = {
      from: src,
      to: dest,
      sentAt: at,
      endsAt: Infinity,
      outcome: 'arrives',
      type: body.type,
      isReply: isAck(body),
    }
    const onLink = flow.links.get(`${src} ${dest}`) ?? []
    if (onLink.length === 0) flow.links.set(`${src} ${dest}`, onLink)
    for (const list of [flow.transmissions, onLink])
      list.splice(list.findLastIndex(({ sentAt }) => sentAt <= at) + 1, 0, transmission)
    return transmission
  }

  function append(event: TraceEvent, { events }: Trace): void {
    if (event.at < from) return
    if (event.kind === 'send' && (payload === undefined || containsValue(event.body, payload))) {
      const transmission = addMessage(event)
      if (transmission) undelivered.set(event.message, transmission)
    } else if (event.kind === 'deliver' || event.kind === 'drop') {
      const transmission = undelivered.get(event.message)
      if (transmission === undefined || (event.kind === 'drop' && transmission.outcome !== 'arrives')) return
      transmission.endsAt = event.at
      transmission.outcome = event.kind === 'drop' ? event.reason : 'arrives'
      // A dropped message may still arrive as a duplicate.
      if (event.kind === 'deliver') undelivered.delete(event.message)
    } else if (event.kind === 'forget' && event.value === value?.value) {
      // Include messages that evicted the value without containing it, such as a newer write to the same key.
      const delivery = events[event.cause ?? -1]
      const send = events[delivery?.cause ?? -1]
      if (delivery?.kind !== 'deliver' || send?.kind !== 'send' || flow.messages?.has(send.message)) return
      const transmission = addMessage(send)
      if (transmission === undefined) return
      transmission.endsAt = delivery.at
      transmission.isEviction = true
    }
  }
  return { append, read: () => flow }
}

/** The value to look for in message bodies. For a store entry, that's the stored value rather than its ID. */
export function toPayloadValue({ value, record }: Pick<PropagatedValue, 'value' | 'record'>): Value {
  const stored = record?.value
  return typeof stored === 'string' || typeof stored === 'number' ? stored : value
}

/** The messages that carry one value, or all messages if `value` is undefined. */
export type ValueFlow = FlowMessages & {
  value: PropagatedValue | undefined
  /** So many links lie outside the topology that drawing them would obscure its shape. */
  ignoresTopology: boolean
  /** When a client first removed the value from a set. Infinity if none did. */
  removedAt: number
}

export const emptyFlow: ValueFlow = {
  value: undefined,
  messages: new Set(),
  transmissions: [],
  links: new Map(),
  ignoresTopology: false,
  removedAt: Infinity,
}

/** Only the selected value's flow is kept, because a long run has hundreds of large ones. */
const lastFlows = new WeakMap<
  TraceIndex,
  { value: PropagatedValue | undefined; read(trace: Trace): FlowMessages }
>()
/** A counter's picture needs all messages on every frame, whichever value is selected. */
const unfilteredFlows: typeof lastFlows = new WeakMap()

export function buildValueFlow(
  { trace, index, shape, isLive }: NetworkView,
  value: PropagatedValue | undefined,
): ValueFlow {
  const cache = value ? lastFlows : unfilteredFlows
  let last = cache.get(index)
  if (last === undefined || last.value !== value) {
    // A live view keeps moving on to new values, and can't afford to search all earlier messages for each.
    const from = isLive && value ? getFirstAppearance(value) : 0
    last = { value, read: createTraceReader(foldFlowMessages(value, from)) }
    cache.set(index, last)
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

export function isOutsideTopology(
  { trace: { plan } }: NetworkView,
  { from, to }: { from: string; to: string },
): boolean {
  if (plan.topology === undefined || plan.allowsAnyLink || areNeighbors(plan.topology, from, to)) return false
  // A client may have given the sender other neighbors.
  return !plan.operations.some(
    ({ isSetup, node, body }) => !isSetup && node === from && body.type === 'topology',
  )
}

/** Whether `from` has the value but never sends it to `to`, which never learns it. */
export function isUnsent({ links, value }: ValueFlow, from: string, to: string, at: number): boolean {
  if (value === undefined || value.presence.has(to) || links.has(`${from} ${to}`)) return false
  return presenceAt(value, from, at) !== undefined
}

/** Whether `from` sent `to` the value by time `at`. Once `from` has removed it, the earlier copies don't count. */
export function wasAttempted(
  { links, value, removedAt }: ValueFlow,
  { from, to }: { from: string; to: string },
  at: number,
): boolean {
  const hasRemoved = (time: number) =>
    value !== undefined && removedAt <= time && !presenceAt(value, from, time)
  const sent = links.get(`${from} ${to}`) ?? []
  return sent.some(
    ({ sentAt, isEviction }) => sentAt <= at && !isEviction && hasRemoved(sentAt) === hasRemoved(at),
  )
}

/** The number of edges in a full mesh of six nodes. */
export const maxExtraEdges = 15

export function countInFlight({ transmissions }: ValueFlow, at: number): number {
  return transmissions.filter(({ sentAt, endsAt }) => sentAt <= at && at < endsAt).length
}

/** The forwards that arrived by time `at` at a node that already had the value. Replies don't count. */
export function listDuplicates({ value, transmissions }: ValueFlow, at: number): ValueTransmission[] {
  if (value === undefined) return []
  const reached = new Set<PresenceInterval>()
  return transmissions.filter(({ from, to, endsAt, outcome, isReply }) => {
    const presence = endsAt <= at && outcome === 'arrives' ? presenceAt(value, to, endsAt) : undefined
    if (presence === undefined) return false
    const isFirst = presence.from === endsAt && presence.source === from && !reached.has(presence)
    if (isFirst) reached.add(presence)
    return !isFirst && !isReply
  })
}

/** An overdue message waits just short of its receiver, which may be paused. */
const maxEstimatedProgress = 0.9

/** How far a message has traveled, from 0 to 1. If the trace ends before it arrives, that's an estimate. */
export function getProgress(plan: Plan, { from, to, sentAt, endsAt }: ValueTransmission, at: number): number {
  if (Number.isFinite(endsAt)) return at >= endsAt ? 1 : (at - sentAt) / (endsAt - sentAt)
  const latency = findLatencyFault(plan, sentAt) ?? plan.links?.[`${from}>${to}`] ?? plan.latency
  const expectedMs =
    latency.kind === 'uniform'
      ? (latency.min + latency.max) / 2
      : latency.kind === 'constant'
        ? latency.ms
        : latency.mean
  return Math.min(maxEstimatedProgress, (at - sentAt) / Math.max(expectedMs, 1))
}
