import { getReportedNeighbors, type Mistake } from '#checks'
import { getTreeTraffic } from '../checks/ack-waits.ts'
import { describeGap, findFallbackGaps } from '../checks/fallback-gaps.ts'

export const fallbackOnlyToDeadChild: Mistake = {
  slug: 'fallback-only-to-dead-child',
  title: 'The fallback targets only the unresponsive node',
  cause:
    'After the timeout, the node resends the value to the same neighbor. If that neighbor is dead, the live nodes behind it receive nothing.',
  fix: "Send the value directly to every node on the unresponsive neighbor's side of the tree. To find those nodes, traverse the tree from that neighbor, moving away from your node.",
  evidence: (run, finding) =>
    findFallbackGaps(run, finding)
      .filter(({ wait, targets }) => targets.join() === wait.neighbor)
      .map(describeGap),
  isRefutedBy(run) {
    const neighbors = getReportedNeighbors(run)
    return getTreeTraffic(run).direct.some(
      ({ sent: { event } }) => neighbors.get(event.src)?.includes(event.dest) === false,
    )
  },
}
