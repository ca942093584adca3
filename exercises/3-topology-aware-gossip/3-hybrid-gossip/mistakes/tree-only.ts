import type { Mistake } from '#checks'
import { detectNoRetransmission } from '#mistakes'
import { findGossip } from '../checks/message-kinds.ts'

export const treeOnly: Mistake = {
  slug: 'tree-only',
  title: 'A tree without gossip repair',
  cause:
    'The node sends each value along the tree once, and its gossip is missing or never sends anything. One lost message, crash or partition can leave a whole subtree without the value.',
  fix: 'Periodically send your older values to a random peer. Alternatively, send their IDs and let the peer request the values that it lacks.',
  *evidence(run) {
    // Without faults, a missing value means that the tree itself is broken.
    if (run.trace.plan.faults.length > 0 && findGossip(run).length === 0) yield* detectNoRetransmission(run)
  },
  isRefutedBy: (run) => findGossip(run).length > 0,
}
