import { cite, formatList, formatTime, formatValue, getLearnEvents, type Mistake } from '#checks'
import { findGroups } from '../checks/reachable-groups.ts'

export const gossipStopsDuringPartition: Mistake = {
  slug: 'idle-in-partition',
  title: 'Gossip stops during a partition',
  cause:
    'As soon as one peer is blocked, the node stops sending to all peers. Values then fail to spread even within its side of the partition.',
  fix: 'Skip only the blocked peers, and keep gossiping with the rest.',
  *evidence(run, finding) {
    if (finding?.reason !== 'group-not-converged' || finding.value === undefined) return
    const [learn] = getLearnEvents(run, finding.value).values()
    for (const { nodes, from, to } of findGroups(run)) {
      // Even a program without anti-entropy forwards a value that is written during the partition.
      if (learn === undefined || !nodes.includes(learn.node) || learn.at < from || finding.at > to) continue
      const sends = run.index.serverMessages.filter(
        ({ event }) => nodes.includes(event.src) && event.at > from,
      )
      // The members must be silent throughout, and resume afterward.
      if ((sends[0]?.event.at ?? 0) < to) continue
      yield cite(
        [learn],
        `${learn.node} stored ${formatValue(learn.value)}, but ${formatList(nodes)} sent no messages from ${formatTime(from)} to ${formatTime(to)}, although they could reach each other.`,
      )
    }
  },
}
