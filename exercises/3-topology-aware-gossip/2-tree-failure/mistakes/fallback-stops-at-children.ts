import { formatList, getReportedNeighbors, type Mistake } from '#checks'
import { describeTimeout, findFallbackGaps } from '../checks/fallback-gaps.ts'

export const fallbackStopsAtChildren: Mistake = {
  slug: 'fallback-stops-at-children',
  title: 'The fallback goes only one level deep',
  cause:
    "After the timeout, the value goes directly to the unresponsive node's other neighbors, which don't forward it. Deeper nodes receive nothing.",
  fix: 'Send the value directly to every node beyond the unresponsive one, however deep. Alternatively, have the recipients forward the value, skipping the unresponsive node.',
  supersedes: ['fallback-leaves-some-out', 'trusts-the-ack'],
  evidence(run) {
    const neighbors = getReportedNeighbors(run)
    const gap = findFallbackGaps(run).find(({ wait, targets }) => {
      const children = (neighbors.get(wait.neighbor) ?? []).filter((id) => id !== wait.node)
      const others = targets.filter((id) => id !== wait.neighbor)
      return (
        others.length > 0 && others.length === children.length && others.every((id) => children.includes(id))
      )
    })
    if (gap === undefined) return undefined
    const { wait, targets, skipped } = gap
    return `${describeTimeout(wait)} ${wait.node} then sent it directly only to ${formatList(targets)}. No node sent it to ${formatList(skipped)}, deeper in ${wait.neighbor}'s subtree.`
  },
}
