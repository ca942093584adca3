import { cite, formatTime, formatValue, getReportedNeighbors, type Mistake } from '#checks'
import { findDirectSends, getTreeTraffic } from '../checks/ack-waits.ts'
import { findFallbackGaps } from '../checks/fallback-gaps.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const onePendingValuePerNeighbor: Mistake = {
  slug: 'one-wait-per-neighbour',
  title: 'Only one pending value per neighbor',
  cause:
    'The node tracks just one pending ack per neighbor. Sending a new value overwrites that entry, so the node never notices if the earlier ack is missing.',
  fix: "Track a pending ack for each (value, neighbor) pair. For example, map each value to the neighbors that haven't acked it.",
  /** Two values were pending for the same neighbor, and only the later one triggered a fallback. */
  *evidence(run, finding) {
    const { waits, direct } = getTreeTraffic(run)
    for (const { wait, targets } of findFallbackGaps(run, finding)) {
      const { node, neighbor, value, send, timeoutAt } = wait
      if (targets.length > 0) continue
      for (const later of waits) {
        const isNext = later.node === node && later.neighbor === neighbor && later.send.id > send.id
        // A collision between 1 and "1" is a different bug.
        if (!isNext || later.send.at >= timeoutAt || String(later.value) === String(value)) continue
        const [fallback] = findDirectSends(direct, node, later.key)
        if (fallback === undefined) continue
        yield cite(
          [send, later.send, fallback],
          `${node} sent ${neighbor} ${formatValue(value)} at ${formatTime(send.at)} and ${formatValue(later.value)} at ${formatTime(later.send.at)}. It fell back only for the second value.`,
        )
      }
    }
  },
  /** With this bug, `pending` can't exceed the number of neighbors. */
  isRefutedBy(run) {
    const neighbors = getReportedNeighbors(run)
    return findCounterReplies(run, 'check_acks').some(
      ({ node, body }) => Number(body.pending) > (neighbors.get(node)?.length ?? 0),
    )
  },
}
