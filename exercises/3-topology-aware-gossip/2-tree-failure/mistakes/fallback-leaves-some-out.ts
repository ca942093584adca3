import { formatList, type Mistake } from '#checks'
import { describeTimeout, findFallbackGaps } from '../checks/fallback-gaps.ts'

export const fallbackSkipsNodes: Mistake = {
  slug: 'fallback-leaves-some-out',
  title: 'The fallback skips part of the subtree',
  cause:
    "The node miscalculates which nodes missed the value, usually by assuming that the unresponsive neighbor is a child. If that neighbor is the parent, every node outside this node's subtree is affected.",
  fix: 'Traverse the tree from the unresponsive neighbor, following both parent and child edges, but never the edge back to this node.',
  supersedes: ['trusts-the-ack'],
  evidence(run) {
    const gap = findFallbackGaps(run).find(({ targets }) => targets.length > 0)
    if (gap === undefined) return undefined
    const { wait, targets, skipped } = gap
    const others = targets.filter((id) => id !== wait.neighbor)
    return `${describeTimeout(wait)} ${wait.node} then sent it directly to ${formatList(others.length > 0 ? others : targets)}, but no node sent it to ${formatList(skipped)} on the same side of the tree.`
  },
}
