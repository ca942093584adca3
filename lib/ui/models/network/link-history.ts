import { countPrefix, groupBy } from '../../../common/collections.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { Operation, SentMessage } from '../../../simulator/trace/trace-index.ts'
import { hasHappened, isCounter, type NetworkView } from '../cluster/network-view.ts'
import type { NetworkCursor } from '../cluster/node-marker.ts'
import {
  getFirstAppearance,
  type NodeHealth,
  type PropagatedValue,
  presenceAt,
} from '../cluster/propagation.ts'
import type { DirectedLink } from '../cluster/route.ts'
import { deliveryStatusAt, isSmallNumber, listInbound, supportsRemoval } from '../cluster/traffic.ts'
import { toPayloadValue, type ValueFlow, type ValueTransmission } from '../cluster/value-flow.ts'
import { expectElement } from '../expected/elements.ts'
import { pickFeaturedLink } from './featured-link.ts'
import type { NodeStatus } from './node-status.ts'

/** An `ignored` message arrived, but the receiver didn't store the value and is marked for lacking it. */
export type SendOutcome = ValueTransmission['outcome'] | 'ignored' | 'in-flight'

type ClientUpdate = { kind: 'add' | 'remove' | 'write'; argument: Json | undefined }

/** Times are simulated ms. */
export type LinkEvent = { at: number } & (
  | { kind: 'request'; operation: Operation; update: ClientUpdate }
  | { kind: 'stored'; node: string; source: string | undefined }
  | { kind: 'discarded'; node: string }
  | { kind: 'health'; node: string; state: NodeHealth }
  | { kind: 'cut' | 'healed' }
  /** Messages with the same outcome, sent from `at` through `lastAt`. */
  | { kind: 'sends'; lastAt: number; count: number; types: string[]; outcome: SendOutcome }
  /** One message, in either direction, and the request that it answers. `at` is when it arrived. */
  | { kind: 'received'; message: SentMessage; request: SentMessage | undefined }
  | LinkSilence
)

/** No message on the link names the value between `at` and `until`, which is Infinity if the run ends first. */
export type LinkSilence = {
  kind: 'silence'
  at: number
  until: number
  otherMessages: number
  /** The link's last message by `at`, if it was dropped. */
  lastDrop?: SentMessage | undefined
}

export type LinkHistory = DirectedLink & {
  /** Undefined for a counter, whose history has all of the link's messages. */
  value: PropagatedValue | undefined
  events: LinkEvent[]
  /** The link did its job, so the routine gossip that followed is left out. */
  endsAtDelivery: boolean
}

/**
 * What happened to the selected value on the featured link and at its two ends, by the cursor's time and oldest first.
 * Undefined if there's no value or counter to follow, if the value is ambiguous, or if the run is still in progress.
 */
export function buildLinkHistory(
  network: NetworkView,
  flow: ValueFlow,
  cursor: NetworkCursor,
  statuses: Map<string, NodeStatus>,
): LinkHistory | undefined {
  const { value } = flow
  if (network.isLive || isAmbiguous(flow) || (value === undefined && !isCounter(network))) return undefined
  const link = pickFeaturedLink(network, flow, cursor, statuses)
  if (link === undefined) return undefined
  const { focus, marksDuplicates } = cursor
  const mark = statuses.get(link.to)?.mark
  const delivery = value && presenceAt(value, link.to, cursor.at)
  const isRoutine = (mark === undefined || mark === 'late') && !marksDuplicates && flow.removedAt > cursor.at
  const isBlamed = focus?.unsent && focus.from === link.from && focus.to === link.to
  const endsAtDelivery = delivery?.source === link.from && isRoutine && !isBlamed
  const at = endsAtDelivery ? delivery.from : cursor.at
  const context = listContext(network, value, link, at)

  function getOutcome({ from, to, sentAt, endsAt, outcome }: ValueTransmission): SendOutcome {
    if (endsAt > cursor.at) return 'in-flight'
    if (outcome !== 'arrives' || value === undefined || mark !== 'missing') return outcome
    const wasStored = value.presence.get(to)?.some((interval) => interval.from <= at)
    return presenceAt(value, from, sentAt) && !wasStored ? 'ignored' : outcome
  }

  const sent = listCopies(flow, link).filter(({ sentAt, endsAt }) => (endsAtDelivery ? endsAt : sentAt) <= at)
  const quoted = isBlamed || mark ? listFirstArrivals(network, link, context, at) : []
  const events = [...context, ...groupSends(sent, context, getOutcome), ...quoted].sort(byTime)
  const silence = (isBlamed || mark) && findSilence(network, flow, link, at)
  if (silence) events.push(silence)
  return { ...link, value, events, endsAtDelivery }
}

/** The faults, requests and state changes at the link's ends by time `at`, oldest first. */
function listContext(
  network: NetworkView,
  value: PropagatedValue | undefined,
  link: DirectedLink,
  at: number,
): LinkEvent[] {
  const requests = listRequests(network, value, link, at)
  const start = Math.min(requests[0]?.at ?? Infinity, value ? getFirstAppearance(value) : Infinity)
  return [...listFaults(network, link, start), ...requests, ...listChanges(value, link)]
    .filter((event) => event.at <= at)
    .sort(byTime)
}

const byTime = (a: LinkEvent, b: LinkEvent) => a.at - b.at

/** A small number can also be a message's count or cursor. It probably is, if a node sent it without having the value. */
export function isAmbiguous({ value, transmissions, removedAt }: ValueFlow): boolean {
  if (value === undefined || !isSmallNumber(value)) return false
  return transmissions.some(
    ({ from, sentAt, isEviction }) => sentAt < removedAt && !isEviction && !presenceAt(value, from, sentAt),
  )
}

/** The link's messages that name the value, over the whole run. A match before the first update is a coincidence. */
export function listCopies(
  { links, value, removedAt }: ValueFlow,
  { from, to }: DirectedLink,
): ValueTransmission[] {
  const start = value ? Math.min(getFirstAppearance(value), removedAt) : 0
  return (links.get(`${from} ${to}`) ?? []).filter(({ sentAt, isEviction }) => sentAt >= start && !isEviction)
}

/** The clients' updates to the value, its key or the counter. */
function listRequests(
  network: NetworkView,
  value: PropagatedValue | undefined,
  { from, to }: DirectedLink,
  at: number,
): LinkEvent[] {
  const { index, propagation } = network
  const updatesBySendId = new Map<number, ClientUpdate>()
  if (value === undefined) {
    for (const { request, sent } of index.operations)
      if (request.type === 'add') updatesBySendId.set(sent.event.id, { kind: 'add', argument: request.delta })
  } else if (value.record) {
    for (const { record, written } of propagation.values)
      if (written && record?.key === value.record.key)
        updatesBySendId.set(written.eventId, { kind: 'write', argument: record?.value })
  } else {
    for (const { operation, kind } of expectElement(network, value, at).updates)
      updatesBySendId.set(operation.sent.event.id, {
        kind: supportsRemoval(network) ? kind : 'write',
        argument: value.value,
      })
  }
  return index.operations.flatMap((operation): LinkEvent[] => {
    const { node, sent } = operation
    const [arrival] = sent.deliveries
    const update = updatesBySendId.get(sent.event.id)
    if ((node !== from && node !== to) || update === undefined) return []
    if (arrival === undefined || !hasHappened(network, arrival, at)) return []
    return [{ kind: 'request', at: arrival.at, operation, update }]
  })
}

function listChanges(value: PropagatedValue | undefined, link: DirectedLink): LinkEvent[] {
  const events: LinkEvent[] = []
  for (const node of [link.from, link.to]) {
    for (const { from, to, hops, source } of value?.presence.get(node) ?? []) {
      // The client's request stands for the origin's own write.
      if (hops > 0) events.push({ kind: 'stored', at: from, node, source })
      events.push({ kind: 'discarded', at: to, node })
    }
  }
  return events
}

/** Omits partitions that healed before `start`. An earlier crash stays, because the lost state can matter later. */
function listFaults(
  { partitions, propagation }: NetworkView,
  link: DirectedLink,
  start: number,
): LinkEvent[] {
  const events: LinkEvent[] = []
  const cuts = partitions.filter(({ links, to }) => to > start && links.has(`${link.from}>${link.to}`))
  for (const cut of cuts) {
    events.push({ kind: 'cut', at: cut.from })
    const isStillCut = cuts.some(({ from, to }) => from <= cut.to && cut.to < to)
    if (!isStillCut) events.push({ kind: 'healed', at: cut.to })
  }
  for (const node of [link.from, link.to])
    for (const { at, state } of propagation.health.get(node) ?? [])
      events.push({ kind: 'health', at, node, state })
  return events
}

/** Merges the messages that have the same outcome and no other event between them. */
function groupSends(
  sent: ValueTransmission[],
  context: LinkEvent[],
  getOutcome: (message: ValueTransmission) => SendOutcome,
): LinkEvent[] {
  const groups = groupBy(
    sent,
    (message) => `${countPrefix(context, (event) => event.at <= message.sentAt)} ${getOutcome(message)}`,
  )
  return [...groups.values()].flatMap((group): LinkEvent[] => {
    const [first, last] = [group[0], group.at(-1)]
    if (first === undefined || last === undefined) return []
    const types = [...new Set(group.map(({ type }) => type))]
    return [
      {
        kind: 'sends',
        at: first.sentAt,
        lastAt: last.sentAt,
        count: group.length,
        types,
        outcome: getOutcome(first),
      },
    ]
  })
}

/**
 * The messages that are most likely to have undone the sender's last update: the first reply that it got afterward,
 * which it may have taken for an ack. For a counter, they're the first message in each direction after an add.
 */
function listFirstArrivals(
  network: NetworkView,
  { from, to }: DirectedLink,
  context: LinkEvent[],
  at: number,
): LinkEvent[] {
  const update = context.findLast(
    (event) => isUpdateAt(from, event) || (isCounter(network) && isUpdateAt(to, event)),
  )
  if (update === undefined) return []
  const listDelivered = (sender: string, receiver: string) =>
    listInbound(network, receiver, at).filter(
      ({ event, deliveries }) => event.src === sender && deliveries.length > 0,
    )
  const forward = listDelivered(from, to)
  const backward = listDelivered(to, from).filter(
    ({ deliveries: [arrival] }) => arrival && arrival.at > update.at,
  )
  const messages = isCounter(network)
    ? [forward.find(({ event }) => event.at >= update.at), backward[0]]
    : [backward.find(({ isReply }) => isReply)]
  return messages.flatMap((message): LinkEvent[] => {
    const arrival = message?.deliveries[0]
    if (!message || !arrival || !hasHappened(network, arrival, at)) return []
    return [
      { kind: 'received', at: arrival.at, message, request: forward.find(({ reply }) => reply === message) },
    ]
  })
}

/** Undefined unless the sender has an update that hasn't crossed the link by time `at`, and isn't retrying it. */
export function findSilence(
  network: NetworkView,
  flow: ValueFlow,
  link: DirectedLink,
  at: number,
): LinkSilence | undefined {
  const context = listContext(network, flow.value, link, at)
  const update = context.findLast((event) => isUpdateAt(link.from, event))
  if (update === undefined) return undefined
  // The update may be another write to the key, and a node can't send one that it never stored.
  if (flow.value?.record && !flow.value.presence.has(link.from)) return undefined
  // If the value crosses the link without any message naming it, the program encodes it.
  const isDelivered = flow.value?.presence.get(link.to)?.some(({ source }) => source === link.from)
  if (isDelivered && listCopies(flow, link).length === 0) return undefined
  const crash = context.findLast(
    (event) => event.kind === 'health' && event.node === link.to && event.state === 'down',
  )
  const neededAt = Math.max(update.at, crash?.at ?? 0)
  const copies = listCopies(flow, link).filter(({ sentAt }) => sentAt >= neededAt)
  const attempts = copies.filter(({ sentAt }) => sentAt <= at)
  if (attempts.some(({ outcome }) => outcome === 'arrives')) return undefined
  const since = attempts.at(-1)?.sentAt ?? neededAt
  const until = copies[attempts.length]?.sentAt ?? Infinity
  // The gap between two regular retries isn't news.
  const lastGap = since - (attempts.at(-2)?.sentAt ?? neededAt)
  if (until - since < 2 * lastGap) return undefined
  const others = listInbound(network, link.to, until, since).filter(
    ({ event }) => event.src === link.from && since < event.at && event.at < until,
  )
  // The flow misses a value that a program sends as an object's key or inside a string.
  const payload = flow.value && String(toPayloadValue(flow.value))
  if (payload && others.some(({ event }) => JSON.stringify(event.body).includes(payload))) return undefined
  const last = listInbound(network, link.to, since).findLast(({ event }) => event.src === link.from)
  const lastDrop = last && deliveryStatusAt(last, at) === 'dropped' ? last : undefined
  return { kind: 'silence', at: since, until, otherMessages: others.length, lastDrop }
}

function isUpdateAt(node: string, event: LinkEvent): boolean {
  if (event.kind === 'request') return event.operation.node === node
  return event.kind === 'stored' && event.node === node
}
