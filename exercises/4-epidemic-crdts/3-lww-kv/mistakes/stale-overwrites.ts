import { cite, findTriggeringSender, type Mistake } from '#checks'
import type { TraceEvent } from '#trace'
import { formatEntry } from '../checks/entry-order.ts'
import { findRegressions } from '../checks/stored-entries.ts'
import { findStoredUpdates, findTimestampMismatches } from '../checks/updates.ts'

export const staleOverwrites: Mistake = {
  slug: 'stale-overwrites',
  title: 'Stale gossip overwrites newer entries',
  cause:
    'Entries from peers are stored without being compared with the current entry, so a lagging peer overwrites newer data.',
  fix: 'Route writes, kv_merge and gossip through one function that keeps the newer entry.',
  /** Gossip replaced the two entries in both directions, which no consistent ordering does, even a wrong one. */
  *evidence(run) {
    if (findTimestampMismatches(run).length > 0) return
    const isFromPeer = (event: TraceEvent) =>
      run.trace.plan.nodes.includes(findTriggeringSender(run, event) ?? '')
    for (const { winner, loser, event } of findRegressions(run)) {
      const hasReverse = run.trace.plan.nodes.some((node) =>
        findStoredUpdates(run, node, winner.key).some(
          (stored, index, all) =>
            stored.update === winner && all[index - 1]?.update === loser && isFromPeer(stored.event),
        ),
      )
      if (loser.entry.ts < winner.entry.ts && isFromPeer(event) && hasReverse)
        yield cite(
          [event],
          `After a message from ${findTriggeringSender(run, event)}, ${event.node} replaced ${formatEntry(winner.entry)} with the older ${formatEntry(loser.entry)}.`,
        )
    }
  },
}
