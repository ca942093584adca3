import {
  describeStoreChange,
  findTriggeringSender,
  formatOccurrences,
  formatTime,
  type Mistake,
} from '#checks'
import { isClient } from '#trace'
import { formatEntry } from '../checks/entry-order.ts'
import { findMergeDecisions, isIncomingOlder } from '../checks/merge-decisions.ts'
import { findRegressions } from '../checks/stored-entries.ts'
import { findTimestampMismatches } from '../checks/updates.ts'

export const staleOverwrites: Mistake = {
  slug: 'stale-overwrites',
  title: 'Stale gossip overwrites newer entries',
  cause: "kv_merge compares entries but the gossip handler doesn't, so a lagging peer overwrites newer data.",
  fix: 'Route writes, kv_merge and gossip through one function that keeps the newer entry.',
  /** The same overwrite must happen repeatedly. With any consistent ordering, even a wrong one, it could happen only once. */
  evidence(run) {
    if (findTimestampMismatches(run).length > 0) return undefined
    if (findMergeDecisions(run).some((decision) => isIncomingOlder(decision) && decision.isApplied))
      return undefined
    const overwrites = findRegressions(run).filter(({ winner, loser, event }) => {
      const sender = findTriggeringSender(run, event)
      return loser.entry.ts < winner.entry.ts && sender !== undefined && !isClient(sender)
    })
    for (const { winner, loser, event } of overwrites) {
      const count = overwrites.filter(
        (other) => other.event.node === event.node && other.winner === winner && other.loser === loser,
      ).length
      if (count > 1)
        return `At ${formatTime(event.at)}, ${describeStoreChange(run, event).text} That entry has ts ${loser.entry.ts}, but it overwrote the newer ${formatEntry(winner.entry)} ${formatOccurrences(count)}.`
    }
    return undefined
  },
}
