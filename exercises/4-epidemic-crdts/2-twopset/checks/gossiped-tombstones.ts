import {
  findValuesInBody,
  getRemovalsByValue,
  getReplicaHistory,
  isAcknowledged,
  parseValueKey,
  type Run,
  type SetWorkload,
} from '#checks'
import { type EventOf, isClient, type Value } from '#trace'

/** Small numbers in a message could be counters or round numbers rather than elements. */
export function isDistinctive(value: Value): boolean {
  return typeof value === 'number' && value >= 1000
}

/**
 * Finds gossip that mentions a removed element which its sender no longer has. Ignores tombstones from client merges,
 * because a program can forward those without ever creating its own.
 */
export function findGossipedTombstones(
  run: Run,
  workload: SetWorkload,
): { event: EventOf<'send'>; value: Value }[] {
  const history = getReplicaHistory(run)
  const removed = new Map<Value, string>()
  for (const [key, removals] of getRemovalsByValue(run, workload)) {
    const value = parseValueKey(key)
    const isOnlyRemoves = removals.every(({ request }) => request.type === workload.removeType)
    if (isOnlyRemoves && removals.some(isAcknowledged) && isDistinctive(value)) removed.set(value, key)
  }
  const values = new Set(removed.keys())
  return run.index.serverMessages.flatMap(({ event }) =>
    [...findValuesInBody(event.body, values)]
      .filter((value) => !history.hadValue(event.src, removed.get(value) ?? '', event))
      .map((value) => ({ event, value })),
  )
}

/** Whether a client's merge or a peer's gossip ever made an element disappear. */
export function hasMergeRemovedElement({ trace, index }: Run, { removeType }: SetWorkload): boolean {
  return trace.events.some(({ kind, cause }) => {
    const trigger = kind === 'forget' ? trace.events[cause ?? -1] : undefined
    if (trigger?.kind !== 'deliver') return false
    return !isClient(trigger.src) || index.sent[trigger.message]?.event.body.type !== removeType
  })
}
