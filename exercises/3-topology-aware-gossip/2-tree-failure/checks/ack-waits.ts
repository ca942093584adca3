import { getReplicaHistory, getReportedNeighbors, memoizePerRun, type Run } from '#checks'
import type { EventOf, Value } from '#trace'
import { createStartLookup } from './outages.ts'
import { findValueMessages, type ValueMessage } from './value-messages.ts'

/** A value sent to a tree neighbor, for which the sender expects an ack. */
export type AckWait = {
  node: string
  neighbor: string
  value: Value
  key: string
  send: EventOf<'send'>
  arrival: EventOf<'deliver'> | undefined
  timeoutAt: number
  /** The first matching `broadcast_ack`, even if it was late. */
  ack: EventOf<'deliver'> | undefined
}

type TreeTraffic = {
  waits: AckWait[]
  direct: ValueMessage[]
  /** The direct messages that resend a value over a tree edge before its timeout. Counting them is optional. */
  retries: Set<ValueMessage>
}

export const ackTimeoutMs = 500

/**
 * Splits the messages that carry values into tree sends, which expect an ack, and direct (fallback) sends.
 *
 * A tree send is a node's first send of a value to a `tree_info` neighbor, unless it is a reply, the value came from
 * that neighbor, or the neighbor restarted after the node stored the value. It must also have a tree message type.
 * Programs choose their own types, so we infer them by following values outward from their origins.
 */
export const getTreeTraffic = memoizePerRun(classifyTraffic)

function classifyTraffic(run: Run): TreeTraffic {
  const neighbors = getReportedNeighbors(run)
  const history = getReplicaHistory(run)
  const getIncarnation = createIncarnationLookup(run)
  const findLastStart = createStartLookup(run)
  const messages = findValueMessages(run)
  const acks = groupAcks(run)
  // Both maps are keyed by incarnation, peer and value.
  const treeSendTimes = new Map<string, number>()
  const receiveEventIds = new Map<string, number>()
  // Keyed by incarnation and value.
  const firstArrivals = new Map<string, { type: string; id: number }>()
  const arrived = messages.flatMap(({ sent, keys }) =>
    sent.deliveries.slice(0, 1).map((arrival) => ({ sent, keys, arrival })),
  )
  for (const { sent, keys, arrival } of arrived.sort((a, b) => a.arrival.id - b.arrival.id)) {
    const incarnation = getIncarnation(arrival.dest, arrival.id)
    for (const key of keys) {
      const linkKey = `${incarnation} ${arrival.src} ${key}`
      if (!receiveEventIds.has(linkKey)) receiveEventIds.set(linkKey, arrival.id)
      if (!firstArrivals.has(`${incarnation} ${key}`))
        firstArrivals.set(`${incarnation} ${key}`, { type: sent.event.body.type, id: arrival.id })
    }
  }
  const treeTypes = new Set<string>()
  const forwarded = new Set<string>()
  const traffic: TreeTraffic = { waits: [], direct: [], retries: new Set() }
  for (const delivery of messages) {
    if (delivery.sent.isReply) {
      traffic.direct.push(delivery)
      continue
    }
    const send = delivery.sent.event
    const { src: node, dest: neighbor } = send
    const incarnation = getIncarnation(node, send.id)
    const waits: AckWait[] = []
    let isRetry = false
    for (const [index, key] of delivery.keys.entries()) {
      const linkKey = `${incarnation} ${neighbor} ${key}`
      const sentAt = treeSendTimes.get(linkKey)
      if (sentAt !== undefined && send.at - sentAt < ackTimeoutMs) isRetry = true
      if (sentAt !== undefined || neighbors.get(node)?.includes(neighbor) !== true) continue
      if ((receiveEventIds.get(linkKey) ?? Number.POSITIVE_INFINITY) < send.id) continue
      const neighborStart = findLastStart(neighbor, send.id)
      if (neighborStart?.again === true && history.hadValue(node, key, neighborStart)) continue
      const source = firstArrivals.get(`${incarnation} ${key}`)
      const isFromTree = source === undefined || source.id > send.id || treeTypes.has(source.type)
      if (!forwarded.has(`${incarnation} ${key}`) && isFromTree) treeTypes.add(send.body.type)
      forwarded.add(`${incarnation} ${key}`)
      if (!treeTypes.has(send.body.type)) continue
      treeSendTimes.set(linkKey, send.at)
      const ack = acks.get(`${incarnation} ${neighbor} ${key}`)?.find(({ id }) => id > send.id)
      const [arrival] = delivery.sent.deliveries
      const value = delivery.values[index] as Value
      waits.push({ node, neighbor, value, key, send, arrival, timeoutAt: send.at + ackTimeoutMs, ack })
    }
    if (waits.length === 0) traffic.direct.push(delivery)
    if (isRetry) traffic.retries.add(delivery)
    traffic.waits.push(...waits)
  }
  return traffic
}

/** Groups delivered acks by receiver incarnation, sender and value. */
function groupAcks(run: Run): Map<string, EventOf<'deliver'>[]> {
  const getIncarnation = createIncarnationLookup(run)
  const acks = new Map<string, EventOf<'deliver'>[]>()
  for (const { event, deliveries } of run.index.serverMessages) {
    const [arrival] = deliveries
    if (event.body.type !== 'broadcast_ack' || arrival === undefined) continue
    const linkKey = `${getIncarnation(arrival.dest, arrival.id)} ${arrival.src} ${JSON.stringify(event.body.message ?? null)}`
    acks.set(linkKey, [...(acks.get(linkKey) ?? []), arrival])
  }
  return acks
}

/** An incarnation ID identifies a node between two restarts. */
function createIncarnationLookup(run: Run): (node: string, eventId: number) => string {
  const findLastStart = createStartLookup(run)
  return (node, eventId) => `${node}@${findLastStart(node, eventId)?.id ?? ''}`
}

/** A node's tree sends that had no ack as of an event, including those that had timed out. */
export function findUnacked(waits: AckWait[], node: string, eventId: number): AckWait[] {
  return waits.filter(({ send, ack }) => send.src === node && send.id < eventId && (!ack || ack.id > eventId))
}

export function findDirectSends(direct: ValueMessage[], node: string, key: string): EventOf<'send'>[] {
  return direct.flatMap(({ keys, sent: { event } }) =>
    event.src === node && keys.includes(key) ? event : [],
  )
}

/** An ack that arrives exactly at the timeout may lose the race with the node's timer. */
export function isTimedOut({ ack, timeoutAt }: AckWait, at: number): boolean {
  return timeoutAt <= at && (ack === undefined || ack.at >= timeoutAt)
}
