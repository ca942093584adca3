import { isClient, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import { getWrittenValues } from './forwarded-values.ts'
import type { SetWorkload } from './set-workload.ts'
import { findValuesInBody } from './values-in-message.ts'

/** How a value came to a node for the first time. For runs in which nobody forgets. */
export type FirstArrival = {
  node: string
  key: string
  value: Value
  /** The node that sent it, undefined where a client did. */
  from: string | undefined
  /** The type of the message that brought it. */
  type: string
  via: 'tree' | 'gossip'
  /** Messages from node to node between the client's request and this node. */
  hops: number
  delivery: EventOf<'deliver'>
  learnEvent: EventOf<'learn'>
}

/** By node and value key with a blank between them, in the order in which values came. */
export type FirstArrivals = Map<string, FirstArrival>

/** The type of the messages by which a value crosses the tree; whatever else brings one is gossip. */
export const treeMessageType = 'tree_broadcast'

/** How values get in and are read back. */
const workload: SetWorkload = { write: 'broadcast', field: 'message', read: 'read', list: 'messages' }

/**
 * The first arrival of every value that a node came to know. It is the message by which the node learned the value, if
 * the value stands in it, and else the first that had the value in it: one that only names a value, as what its sender
 * has, need not bring it. What no message shows is left out.
 */
export const findFirstArrivals = memoizePerRun((run): FirstArrivals => {
  const { trace, index } = run
  const values = getWrittenValues(run, workload)
  const earliest = new Map<string, EventOf<'deliver'>>()
  for (const event of trace.events) {
    if (event.kind !== 'deliver' || isClient(event.dest)) continue
    const body = index.sent[event.message]?.event.body
    if (body === undefined) continue
    for (const value of findValuesInBody(body, values)) {
      const place = `${event.dest} ${valueKey(value)}`
      if (!earliest.has(place)) earliest.set(place, event)
    }
  }
  const all: { place: string; brought: EventOf<'deliver'>; learned: EventOf<'learn'> }[] = []
  for (const [key, { value, learned: by }] of index.replicaState) {
    for (const [node, learned] of by) {
      const place = `${node} ${key}`
      const cause = trace.events[learned.cause ?? -1]
      const body = cause?.kind === 'deliver' ? index.sent[cause.message]?.event.body : undefined
      const showing = body !== undefined && findValuesInBody(body, new Set([value])).size > 0
      const brought = showing && cause?.kind === 'deliver' ? cause : earliest.get(place)
      if (brought !== undefined && brought.id < learned.id) all.push({ place, brought, learned })
    }
  }
  const arrivals: FirstArrivals = new Map()
  for (const { place, brought, learned } of all.sort((a, b) => a.brought.id - b.brought.id)) {
    const type = index.sent[brought.message]?.event.body.type ?? ''
    const isOwn = isClient(brought.src)
    const key = valueKey(learned.value)
    const sender = isOwn ? undefined : arrivals.get(`${brought.src} ${key}`)
    if (!isOwn && sender === undefined) continue
    arrivals.set(place, {
      node: learned.node,
      key,
      value: learned.value,
      from: isOwn ? undefined : brought.src,
      type,
      via: isOwn || type === treeMessageType ? 'tree' : 'gossip',
      hops: sender === undefined ? 0 : sender.hops + 1,
      delivery: brought,
      learnEvent: learned,
    })
  }
  return arrivals
})

/** The nodes that a value passed on its way to this one, the one that had it from a client first. */
export function getPropagationPath(arrivals: FirstArrivals, arrival: FirstArrival): FirstArrival[] {
  const way = [arrival]
  for (let at: FirstArrival | undefined = arrival; at?.from !== undefined; ) {
    at = arrivals.get(`${at.from} ${at.key}`)
    if (at !== undefined) way.unshift(at)
  }
  return way
}
