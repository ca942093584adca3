import { isClient, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'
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

/** Follows each value outward from the client's request. Omits arrivals that no chain of messages leads to. */
export const findFirstArrivals = memoizePerRun((run): FirstArrivals => {
  const arrivals: FirstArrivals = new Map()
  for (const { delivery, learned } of listInformingDeliveries(run)) {
    const { type } = run.messageOf(delivery).event.body
    const isFromClient = isClient(delivery.src)
    const key = valueKey(learned.value)
    const sender = isFromClient ? undefined : arrivals.get(`${delivery.src} ${key}`)
    if (!isFromClient && sender === undefined) continue
    arrivals.set(`${learned.node} ${key}`, {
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

/**
 * The delivery from which each node learned each value, in order. Prefers the one that caused the node to store the value,
 * since an earlier one may have been only a digest. Falls back to the first one that contained the value.
 */
function listInformingDeliveries(run: Run) {
  const earliest = findEarliestDeliveries(run)
  return [...run.index.replicaState.values()]
    .flatMap(({ learned }) => [...learned.values()])
    .flatMap((learned) => {
      const { node, value } = learned
      const { arrival, body } = run.triggerOf(learned)
      const causeHasValue = body && findValuesInBody(body, new Set([value])).size > 0
      const delivery = causeHasValue ? arrival : earliest.get(`${node} ${valueKey(value)}`)
      return delivery && delivery.id < learned.id ? { delivery, learned } : []
    })
    .sort((a, b) => a.delivery.id - b.delivery.id)
}

/** The first delivery to each node that contained each value, keyed like `FirstArrivals`. */
function findEarliestDeliveries(run: Run): Map<string, EventOf<'deliver'>> {
  const values = getWrittenValues(run, broadcastWorkload)
  const earliest = new Map<string, EventOf<'deliver'>>()
  for (const event of run.events('deliver')) {
    if (isClient(event.dest)) continue
    for (const value of findValuesInBody(run.messageOf(event).event.body, values)) {
      const arrivalKey = `${event.dest} ${valueKey(value)}`
      if (!earliest.has(arrivalKey)) earliest.set(arrivalKey, event)
    }
  }
  return earliest
}

/** The arrivals along a value's path, from its origin to `arrival`. */
export function getPropagationPath(arrivals: FirstArrivals, arrival: FirstArrival): FirstArrival[] {
  const path = [arrival]
  for (let hop: FirstArrival | undefined = arrival; hop?.from !== undefined;) {
    hop = arrivals.get(`${hop.from} ${hop.key}`)
    if (hop !== undefined) path.unshift(hop)
  }
  return path
}
