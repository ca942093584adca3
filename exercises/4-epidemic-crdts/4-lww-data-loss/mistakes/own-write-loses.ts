import { cite, formatTime, type Mistake } from '#checks'
import { formatVersion, isLwwMode } from '../checks/writes.ts'
import { findFailingTransition } from './failure.ts'

export const ownWriteLoses: Mistake = {
  slug: 'own-write-loses',
  title: 'Local write loses to a faster clock',
  cause:
    "In lww mode, the node wrongly discards a client's write when the stored version has a later timestamp. If the node's clock is behind, the write is lost before it is even acknowledged.",
  fix: "In lww mode, a client's write should always replace the stored version. Reserve timestamp comparisons for merges. Assign vectors the same way in both modes.",
  *evidence(run, finding) {
    const failing = findFailingTransition(run, finding)
    if (!isLwwMode(run) || !failing?.isClientWrite) return
    const [[write], [kept]] = [failing.incoming, failing.after]
    if (write !== undefined && kept !== undefined && kept.clock > write.clock)
      yield cite(
        [write.operation],
        `${write.node} acknowledged ${formatVersion(write)} at ${formatTime(write.clock)} on its own clock, but kept ${formatVersion(kept)}, written at ${formatTime(kept.clock)} on ${kept.node}'s clock.`,
      )
  },
  /** With a single node, a write can't lose to a peer with a faster clock. */
  isRefutedBy: (run) => run.trace.plan.nodes.length === 1 && isLwwMode(run),
}
