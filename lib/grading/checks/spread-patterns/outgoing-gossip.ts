import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { isForward, isToOtherNode } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findPayloadValues, findValuesInBody } from '../values/values-in-message.ts'

/** A message that a node sent to another one, and the values in it, by `valueKey`. */
export type OutgoingGossip = {
  event: EventOf<'send'>
  keys: ReadonlySet<string>
  /** More values than one stand in it outside of lists, so which of them it brings nobody can tell. */
  isAmbiguous: boolean
}

const talks = new WeakMap<Run, Map<string, OutgoingGossip[]>>()

/** What a node sent to others of its own accord, in order. What answers a request is left out. */
export function getOutgoingGossip(run: Run, node: string): readonly OutgoingGossip[] {
  const ofRun = talks.get(run) ?? new Map<string, OutgoingGossip[]>()
  talks.set(run, ofRun)
  const talk = ofRun.get(node) ?? gatherTalk(run, node)
  ofRun.set(node, talk)
  return talk
}

function gatherTalk({ index }: Run, node: string): OutgoingGossip[] {
  const values = new Set<Value>([...index.replicaState.values()].map(({ value }) => value))
  return index.serverMessages
    .filter((sent) => sent.event.src === node && isForward(sent) && isToOtherNode(sent))
    .map(({ event }) => {
      const keys = new Set(findPayloadValues(event.body, values).map((value) => valueKey(value)))
      return { event, keys, isAmbiguous: keys.size === 0 && findValuesInBody(event.body, values).size > 0 }
    })
}

/** Whether a node answered anybody but clients. */
export function hasRepliedToPeers({ index }: Run, node: string): boolean {
  return index.serverMessages.some((sent) => sent.event.src === node && sent.isReply)
}
