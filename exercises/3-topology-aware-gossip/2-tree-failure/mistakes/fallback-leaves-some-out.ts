import type { Mistake } from '#checks'
import { describeGap, findFallbackGaps } from '../checks/fallback-gaps.ts'

export const fallbackSkipsNodes: Mistake = {
  slug: 'fallback-leaves-some-out',
  title: 'The fallback skips part of the subtree',
  cause:
    "The node miscalculates which nodes missed the value, usually by assuming that the unresponsive neighbor is a child. If that neighbor is the parent, every node outside this node's subtree is affected.",
  fix: 'Traverse the tree from the unresponsive neighbor, following both parent and child edges, but never the edge back to this node.',
  evidence: (run, finding) =>
    findFallbackGaps(run, finding)
      .filter(({ targets }) => targets.length > 0)
      .map(describeGap),
}
