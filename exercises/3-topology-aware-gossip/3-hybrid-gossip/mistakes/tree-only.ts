import { type Mistake, treeMessageType } from '#checks'
import { detectNoRetransmission } from '#mistakes'
import { isForward } from '#trace'

export const treeOnly: Mistake = {
  slug: 'tree-only',
  title: 'A tree without gossip repair',
  cause:
    'Each value is sent along the tree once, with no check that it arrived. After a lost message, crash or partition, the whole subtree misses it.',
  fix: 'Periodically send a random peer your older values, or their IDs, so that it can fill in the ones it is missing.',
  evidence(run) {
    const hasGossip = run.index.serverMessages
      .filter(isForward)
      .some(({ event }) => event.body.type !== treeMessageType)
    return hasGossip ? undefined : detectNoRetransmission(run)
  },
}
