import { formatList, type Mistake } from '#checks'
import { describeTimeout, findFallbackGaps } from '../checks/fallback-gaps.ts'

export const fallbackOnlyToDeadChild: Mistake = {
  slug: 'fallback-only-to-dead-child',
  title: 'The fallback targets only the unresponsive node',
  cause:
    'After the timeout, the node resends the value to the same neighbor. If that neighbor is dead, the live nodes behind it receive nothing.',
  fix: "Send the value directly to every node on the unresponsive neighbor's side of the tree. To find those nodes, traverse the tree from that neighbor, moving away from your node.",
  supersedes: ['fallback-leaves-some-out', 'trusts-the-ack'],
  evidence(run) {
    const gap = findFallbackGaps(run).find(
      ({ wait, targets }) => targets.length === 1 && targets[0] === wait.neighbor,
    )
    if (gap === undefined) return undefined
    const { wait, skipped } = gap
    return `${describeTimeout(wait)} ${wait.node} then resent it only to ${wait.neighbor}. No node sent it to ${formatList(skipped)}, behind ${wait.neighbor}.`
  },
}
