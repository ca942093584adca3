import { cite, getReportedNeighbors, type Mistake } from '#checks'
import { binaryTreeAdvice } from '../advice.ts'
import { findDisplayedReports } from '../checks/reports.ts'

export const chainShapedTree: Mistake = {
  slug: 'chain',
  title: 'The tree is a chain',
  cause:
    'Each node forwards values to the adjacent nodes in the list, which forms the deepest possible tree.',
  fix: `Give each node at least two children. ${binaryTreeAdvice}`,
  *evidence(run, finding) {
    if (finding?.reason !== 'diameter-too-large') return
    const overlay = getReportedNeighbors(run)
    if ([...overlay.values()].some((neighbors) => neighbors.length > 2)) return
    yield cite(
      findDisplayedReports(run, finding),
      `None of the ${overlay.size} nodes listed more than two neighbors.`,
    )
  },
}
