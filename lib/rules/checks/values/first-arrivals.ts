import { isClient, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import { findValuesInBody } from '../values-in-message.ts'
import { getWrittenValues } from './forwarded-values.ts'
import { broadcastWorkload } from './set-workload.ts'

/** How a value first reached a node. Assumes that nodes never lose values. */
export type FirstArrival = {
  node: string
  key: string
  value: Value
  /** The sender, or undefined if it was a client. */
  from: string | undefined
  /** The message type. */
  type: string
  via: 'tree' | 'gossip'
  /** The distance from the node that received the client's request. */
  hops: number
  delivery: EventOf<'deliver'>
}

/** Keyed by `${node} ${valueKey}`, in order of arrival. */
export type FirstArrivals = Map<string, FirstArrival>

/** Any other message type that carries a value counts as gossip. */
export const treeMessageType = 'tree_broadcast'

/**
 * Prefers the message that caused the node to store the value, since an earlier one may have been only a digest.
 * Falls back to the first message that contained the value, and omits values that appear in no message.
 */
export const findFirstArrivals = memoizePerRun((run): FirstArrivals => {
  const { trace, index } = run
  const values = getWrittenValues(run, broadcastWorkload)
  const earliest = new Map<string, EventOf<'deliver'>>()
  for (const event of trace.events) {
    if (event.kind !== 'deliver' || isClient(event.dest)) continue
    const body = index.sent[event.message]?.event.body
    if (body === undefined) continue
    for (const value of findValuesInBody(body, values)) {
      const arrivalKey = `${event.dest} ${valueKey(value)}`
      if (!earliest.has(arrivalKey)) earliest.set(arrivalKey, event)
    }
  }
  const candidates: { arrivalKey: string; delivery: EventOf<'deliver'>; learned: EventOf<'learn'> }[] = []
  for (const [key, { value, learned: learnEvents }] of index.replicaState) {
    for (const [node, learned] of learnEvents) {
      const arrivalKey = `${node} ${key}`
      const cause = trace.events[learned.cause ?? -1]
      const body = cause?.kind === 'deliver' ? index.sent[cause.message]?.event.body : undefined
      const causeHasValue = body !== undefined && findValuesInBody(body, new Set([value])).size > 0
      const delivery = causeHasValue && cause?.kind === 'deliver' ? cause : earliest.get(arrivalKey)
      if (delivery !== undefined && delivery.id < learned.id)
        candidates.push({ arrivalKey, delivery, learned })
    }
  }
  const arrivals: FirstArrivals = new Map()
  for (const { arrivalKey, delivery, learned } of candidates.sort((a, b) => a.delivery.id - b.delivery.id)) {
    const type = index.sent[delivery.message]?.event.body.type ?? ''
    const isFromClient = isClient(delivery.src)
    const key = valueKey(learned.value)
    const sender = isFromClient ? undefined : arrivals.get(`${delivery.src} ${key}`)
    if (!isFromClient && sender === undefined) continue
    arrivals.set(arrivalKey, {
      node: learned.node,
      key,
      value: learned.value,
      from: isFromClient ? undefined : delivery.src,
      type,
      via: isFromClient || type === treeMessageType ? 'tree' : 'gossip',
      hops: sender === undefined ? 0 : sender.hops + 1,
      delivery,
    })
  }
  return arrivals
})

/** The arrivals along a value's path, from its origin to `arrival`. */
export function getPropagationPath(arrivals: FirstArrivals, arrival: FirstArrival): FirstArrival[] {
  const path = [arrival]
  for (let hop: FirstArrival | undefined = arrival; hop?.from !== undefined; ) {
    hop = arrivals.get(`${hop.from} ${hop.key}`)
    if (hop !== undefined) path.unshift(hop)
  }
  return path
}
