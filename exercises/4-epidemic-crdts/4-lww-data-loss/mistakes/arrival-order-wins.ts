import { findTriggeringSender, formatTime, getStoreHistory, type Mistake, type Run } from '#checks'
import { isClient } from '#trace'
import { formatVersion, getWrites, isLwwMode } from '../checks/writes.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    "In lww mode, the node wrongly lets an older version overwrite a newer one. Usually, it either ignores timestamps or replaces the writer's timestamp with the arrival time.",
  fix: 'Store and send each version with its original timestamp and node ID. When merging, keep the later version.',
  /** Gossip replaced version A with B, and also B with A. */
  evidence(run) {
    if (!isLwwMode(run)) return undefined
    const replacements = findGossipReplacements(run)
    for (const { event, sender, removed, added } of replacements) {
      if (added.clock >= removed.clock) continue
      const reverse = replacements.find((other) => other.removed === added && other.added === removed)
      if (reverse === undefined) continue
      return `At ${formatTime(event.at)}, a message from ${sender} made ${event.node} replace ${formatVersion(removed)} with ${formatVersion(added)}. At ${formatTime(reverse.event.at)}, a message from ${reverse.sender} made ${reverse.event.node} do the reverse.`
    }
    return undefined
  },
}

function findGossipReplacements(run: Run) {
  const writes = new Map(getWrites(run).map((write) => [write.entryId, write]))
  return run.trace.events.flatMap((event) => {
    if (event.kind !== 'forget') return []
    const sender = findTriggeringSender(run, event)
    const removed = writes.get(String(event.value))
    if (removed === undefined || sender === undefined || isClient(sender)) return []
    return getStoreHistory(run)
      .entriesAt(event.node, removed.key, event.id + 1)
      .filter(({ startEvent }) => startEvent.cause === event.cause)
      .flatMap(({ entryId }) => writes.get(entryId) ?? [])
      .map((added) => ({ event, sender, removed, added }))
  })
}
