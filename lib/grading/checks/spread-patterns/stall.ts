import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { Run } from '../run.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'

/** A link where a value stopped spreading: `from` had it, and `to` didn't get it. */
export type StalledLink = { run: Run; value: Value; from: string; to: string }

export type PropagationStall = StalledLink & {
  /** The event in which `from` last sent the value, or learned it if it never sent it. */
  startEvent: { id: number; at: number }
  learnedFrom: string | undefined
}

/** Returns undefined if `from` never stored the value. */
export function findStall(link: StalledLink): PropagationStall | undefined {
  const { run, from } = link
  const key = valueKey(link.value)
  const learned = run.index.replicaState.get(key)?.learned.get(from)
  if (learned === undefined) return undefined
  const startEvent = getOutgoingGossip(run, from).findLast(({ keys }) => keys.has(key))?.event ?? learned
  const cause = run.trace.events[learned.cause ?? -1]
  return { ...link, startEvent, learnedFrom: cause?.kind === 'deliver' ? cause.src : undefined }
}
