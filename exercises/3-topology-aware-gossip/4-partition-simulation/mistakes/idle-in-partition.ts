import { formatList, formatTime, type Mistake } from '#checks'
import { statusesOf } from '../checks/block-status.ts'
import { groupsOf } from '../checks/reachable-groups.ts'
import { equalWithinMs } from '../scenarios/orders.ts'

export const idleInPartition: Mistake = {
  slug: 'idle-in-partition',
  title: 'Gossip stops while anybody is blocked',
  cause:
    'While its list is not empty the node also stops talking to peers that are not on it, so values no longer spread in its own group.',
  fix: 'Leave out only the peers in the list. With the others go on as before.',
  /** Nodes of one group, with others blocked, that say nothing to each other until the block is lifted. */
  evidence(run) {
    const { serverMessages } = run.index
    const groups = groupsOf(run).filter(({ from, to, isWhole }) => !isWhole && to - from > equalWithinMs)
    for (const { nodes, from, to } of groups) {
      const isTalk = ({ event }: (typeof serverMessages)[number]) =>
        nodes.includes(event.src) && nodes.includes(event.dest) && event.at > from && event.at < to
      const talksLater = serverMessages.some(
        ({ event }) => event.at > to && nodes.includes(event.src) && nodes.includes(event.dest),
      )
      // A node that still blocks whom it should not has another fault.
      const isConfused = statusesOf(run).some(
        ({ node, at, blocked }) =>
          nodes.includes(node) &&
          at > from &&
          at < to &&
          nodes.some((name) => [blocked].flat().includes(name)),
      )
      if (serverMessages.some(isTalk) || !talksLater || isConfused) continue
      return `From ${formatTime(from)} to ${formatTime(to)} ${formatList(nodes)} blocked other nodes but not each other. In all that time none of them sent another of them a message; afterwards they did.`
    }
    return undefined
  },
}
