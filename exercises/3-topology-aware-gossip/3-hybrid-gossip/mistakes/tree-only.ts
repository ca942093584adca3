import { type Mistake, treeMessageType } from '#checks'
import { detectNoRetransmission } from '#mistakes'
import { isForward } from '#trace'

export const treeOnly: Mistake = {
  slug: 'tree-only',
  title: 'There is no repair',
  cause:
    'A value is sent along the tree once, and nobody looks whether it came. A lost message, a crashed node or a partition leaves everybody behind it without.',
  fix: 'Every so often let a node tell a random peer what it has long known, by its ids or the values themselves, and let the peer take what it lacks.',
  /** All that nodes say to each other is along the tree, each value once, and somebody is left without one. */
  evidence(run) {
    const others = run.index.serverMessages
      .filter(isForward)
      .some(({ event }) => event.body.type !== treeMessageType)
    return others ? undefined : detectNoRetransmission(run)
  },
}
