import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { isForward, isToOtherNode } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findPayloadValues, findValuesInBody } from '../values/values-in-message.ts'

/** A message to a peer, with the `valueKey` of each value that it carries. */
export type OutgoingGossip = {
  event: EventOf<'send'>
  keys: ReadonlySet<string>
  /** Several scalar fields match known values, so the payload can't be identified. */
  isAmbiguous: boolean
}

const cache = new WeakMap<Run, Map<string, OutgoingGossip[]>>()

/** A node's messages to its peers in time order, excluding replies. */
export function getOutgoingGossip(run: Run, node: string): readonly OutgoingGossip[] {
  const byNode = cache.get(run) ?? new Map<string, OutgoingGossip[]>()
  cache.set(run, byNode)
  const gossip = byNode.get(node) ?? collectGossip(run, node)
  byNode.set(node, gossip)
  return gossip
}

function collectGossip({ index }: Run, node: string): OutgoingGossip[] {
  const values = new Set<Value>([...index.replicaState.values()].map(({ value }) => value))
  return index.serverMessages
    .filter((sent) => sent.event.src === node && isForward(sent) && isToOtherNode(sent))
    .map(({ event }) => {
      const keys = new Set(findPayloadValues(event.body, values).map((value) => valueKey(value)))
      return { event, keys, isAmbiguous: keys.size === 0 && findValuesInBody(event.body, values).size > 0 }
    })
}

export function hasRepliedToPeers({ index }: Run, node: string): boolean {
  return index.serverMessages.some((sent) => sent.event.src === node && sent.isReply)
}
