import { countPrefix } from '../../common/collections.ts'
import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import { findValuesInBody } from '../../rules/checks/values-in-message.ts'
import { type Body, isClient, type Value } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { containsValue, isLateReply, type SentMessage } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from './network-view.ts'
import { type PropagatedValue, presenceAt, toPayloadValue } from './propagation.ts'

/** The messages that a node had sent to peers by time `at`. */
export function countSent(network: NetworkView, node: string, at: number): number {
  return countPrefix(indexTraffic(network).get(node)?.sent ?? [], (event) => event.at <= at)
}

/** The forwards that a node had received by time `at` which held only values that it knew. */
export function countDuplicates(network: NetworkView, node: string, at: number): number {
  return countPrefix(indexDuplicates(network).get(node) ?? [], (event) => event.at <= at)
}

/** The messages that peers sent to `node` from time `from` through `at`, in send order. */
export function listInbound(network: NetworkView, node: string, at: number, from = -Infinity): SentMessage[] {
  const inbound = indexTraffic(network).get(node)?.inbound ?? []
  return inbound.slice(
    countPrefix(inbound, ({ event }) => event.at < from),
    countPrefix(inbound, ({ event }) => event.at <= at),
  )
}

export function deliveryStatusAt(message: SentMessage, at: number) {
  const { deliveries, drops } = message
  if (!isLateReply(message) && deliveries.some((delivery) => delivery.at <= at)) return 'delivered'
  return drops.some((drop) => drop.at <= at) ? 'dropped' : 'in flight'
}

export function carriesValue({ event, isReply }: SentMessage, value: PropagatedValue): boolean {
  if (event.at < (value.written?.at ?? -Infinity)) return false
  // A tombstone names a value without spreading it, and a count in an ack can equal one by coincidence.
  const isAmbiguous = isReply || isSmallNumber(value) || wasEverDropped(value)
  if (isAmbiguous && !presenceAt(value, event.src, event.at)) return false
  return containsValue(event.body, toPayloadValue(value))
}

/** Such a value can equal a message's count or cursor. */
function isSmallNumber(value: PropagatedValue): boolean {
  const payload = toPayloadValue(value)
  return typeof payload === 'number' && Math.abs(payload) < 1000
}

const wasEverDropped = ({ presence }: PropagatedValue) =>
  [...presence.values()].some(([first]) => first?.endEvent !== undefined)

type NodeTraffic = { sent: EventOf<'send'>[]; inbound: SentMessage[] }

const indexTraffic = memoizeFold(({ trace, index }) => {
  const byNode = new Map<string, NodeTraffic>(
    trace.plan.nodes.map((node) => [node, { sent: [], inbound: [] }]),
  )
  function append(event: TraceEvent): void {
    if (event.kind !== 'send' || isClient(event.src) || isClient(event.dest)) return
    const message = index.sent[event.message]
    if (message === undefined) return
    byNode.get(event.src)?.sent.push(event)
    byNode.get(event.dest)?.inbound.push(message)
  }
  return { append, read: () => byNode }
})

const indexDuplicates = memoizeFold(({ trace, index }) => {
  const byNode = new Map<string, EventOf<'deliver'>[]>(trace.plan.nodes.map((node) => [node, []]))
  /** The nodes that have stored each value. */
  const payloads = new Map<Value, Set<string>>()
  function isDuplicate(body: Body, node: string): boolean {
    const values = [...findValuesInBody(body, payloads)]
    return values.length > 0 && values.every((value) => payloads.get(value)?.has(node))
  }
  function append(event: TraceEvent): void {
    if (event.kind === 'learn' || event.kind === 'forget') {
      const payload = toPayloadValue(event)
      payloads.set(payload, (payloads.get(payload) ?? new Set<string>()).add(event.node))
      // A delivery counts as a duplicate until it turns out to have changed the node's state.
      const duplicates = byNode.get(event.node) ?? []
      const position = countPrefix(duplicates, ({ id }) => id < (event.cause ?? Infinity))
      if (duplicates[position]?.id === event.cause) duplicates.splice(position, 1)
    }
    if (event.kind !== 'deliver' || isClient(event.src) || isClient(event.dest)) return
    const message = index.sent[event.message]
    if (message && !isAck(message.event.body) && isDuplicate(message.event.body, event.dest))
      byNode.get(event.dest)?.push(event)
  }
  return { append, read: () => byNode }
})

/** An ack names a value without being a copy of it. One that isn't a reply can only be recognized by its type. */
export const isAck = (body: Body) => body.in_reply_to !== undefined || /(^|_)(ack|ok)$/.test(body.type)
