import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { Run } from '../run.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'

/** Where the spread of a value ended: `from` knew it, and `to`, whom it could have told, did not come to know it. */
export type StalledLink = { run: Run; value: Value; from: string; to: string }

/**
 * `since` is when `from` last sent the value to anybody, or else when it learned it: then it stopped. `teacher` is the
 * node that it had it from, which need not be told.
 */
export type PropagationStall = StalledLink & {
  since: { id: number; at: number }
  learnedFrom: string | undefined
}

/** Undefined where `from` never showed the value. */
export function findStall(end: StalledLink): PropagationStall | undefined {
  const { run, from } = end
  const key = valueKey(end.value)
  const learned = run.index.replicaState.get(key)?.learned.get(from)
  if (learned === undefined) return undefined
  const since = getOutgoingGossip(run, from).findLast(({ keys }) => keys.has(key))?.event ?? learned
  const cause = run.trace.events[learned.cause ?? -1]
  return { ...end, since, learnedFrom: cause?.kind === 'deliver' ? cause.src : undefined }
}
