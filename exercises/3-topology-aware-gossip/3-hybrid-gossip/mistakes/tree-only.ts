import { type Mistake, treeMessageType } from '#checks'
import { detectNoRetransmission } from '#mistakes'
import { isForward } from '#trace'

export const treeOnly: Mistake = {
  slug: 'tree-only',
  title: 'A tree without gossip repair',
  cause:
    'The node sends each value along the tree once, without checking that it arrived. One lost message, crash or partition can leave a whole subtree without the value.',
  fix: 'Periodically send your older values to a random peer. Alternatively, send their IDs and let the peer request the values that it lacks.',
  evidence(run) {
    const hasGossip = run.index.serverMessages
      .filter(isForward)
      .some(({ event }) => event.body.type !== treeMessageType)
    return hasGossip ? undefined : detectNoRetransmission(run)
  },
}
