import { getReportedNeighbors, type Mistake } from '#checks'
import { describeGap, findFallbackGaps } from '../checks/fallback-gaps.ts'

export const fallbackStopsAtChildren: Mistake = {
  slug: 'fallback-stops-at-children',
  title: 'The fallback goes only one level deep',
  cause:
    "After the timeout, the value goes directly to the unresponsive node's other neighbors, which don't forward it. Deeper nodes receive nothing.",
  fix: 'Send the value directly to every node beyond the unresponsive one, however deep. Alternatively, have the recipients forward the value, skipping the unresponsive node.',
  *evidence(run, finding) {
    const neighbors = getReportedNeighbors(run)
    for (const gap of findFallbackGaps(run, finding)) {
      const { node, neighbor } = gap.wait
      const children = (neighbors.get(neighbor) ?? []).filter((id) => id !== node)
      const others = gap.targets.filter((id) => id !== neighbor)
      if (others.length > 0 && others.sort().join() === children.sort().join()) yield describeGap(gap)
    }
  },
}
