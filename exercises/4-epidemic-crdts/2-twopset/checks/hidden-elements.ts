import {
  findValuesInBody,
  getRemovalsByValue,
  getReplicaHistory,
  isAcknowledged,
  parseValueKey,
  type Run,
  type SetWorkload,
} from '#checks'
import type { EventOf, Value } from '#trace'

/** Below that a number in a message may be a count, or the number of a round. */
const leastTelling = 1000

/** Whether a value in a message is that element, and nothing else. */
function isTelling(value: Value): boolean {
  return typeof value === 'number' && value >= leastTelling
}

/**
 * The messages between nodes that name an element which was removed and which their sender does not show: what tells
 * others of a removal. A tombstone that a client brings with a merge may be passed on by who makes none himself.
 */
export function hiddenNames(run: Run, workload: SetWorkload): { event: EventOf<'send'>; value: Value }[] {
  const knowing = getReplicaHistory(run)
  const removed = new Map<Value, string>()
  for (const [key, removals] of getRemovalsByValue(run, workload)) {
    const value = parseValueKey(key)
    const isAsked = removals.every(({ request }) => request.type === workload.remove)
    if (isAsked && removals.some(isAcknowledged) && isTelling(value)) removed.set(value, key)
  }
  const values = new Set(removed.keys())
  return run.index.serverMessages.flatMap(({ event }) =>
    [...findValuesInBody(event.body, values)]
      .filter((value) => !knowing.hadValue(event.src, removed.get(value) ?? '', event))
      .map((value) => ({ event, value })),
  )
}
