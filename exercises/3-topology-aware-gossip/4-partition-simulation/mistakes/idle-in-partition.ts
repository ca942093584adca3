import { formatList, formatTime, type Mistake } from '#checks'
import { findStatusReplies } from '../checks/block-status.ts'
import { findGroups } from '../checks/reachable-groups.ts'
import { convergenceMs } from '../scenarios/requests.ts'

export const gossipStopsDuringPartition: Mistake = {
  slug: 'idle-in-partition',
  title: 'Gossip stops during a partition',
  cause:
    'As soon as one peer is blocked, the node stops sending to all peers. Values then fail to spread even within its side of the partition.',
  fix: 'Skip only the blocked peers, and keep gossiping with the rest.',
  evidence(run) {
    const { serverMessages } = run.index
    const groups = findGroups(run).filter(
      ({ from, to, isWholeCluster }) => !isWholeCluster && to - from > convergenceMs,
    )
    for (const { nodes, from, to } of groups) {
      const isGroupTraffic = ({ event }: (typeof serverMessages)[number]) =>
        nodes.includes(event.src) && nodes.includes(event.dest) && event.at > from && event.at < to
      const resumesLater = serverMessages.some(
        ({ event }) => event.at > to && nodes.includes(event.src) && nodes.includes(event.dest),
      )
      // Blocking the wrong peers is diagnosed separately.
      const blocksOwnGroup = findStatusReplies(run).some(
        ({ node, at, blocked }) =>
          nodes.includes(node) &&
          at > from &&
          at < to &&
          nodes.some((peer) => [blocked].flat().includes(peer)),
      )
      if (serverMessages.some(isGroupTraffic) || !resumesLater || blocksOwnGroup) continue
      return `From ${formatTime(from)} to ${formatTime(to)}, ${formatList(nodes)} blocked other nodes but not each other. They exchanged no messages during that time.`
    }
    return undefined
  },
}
