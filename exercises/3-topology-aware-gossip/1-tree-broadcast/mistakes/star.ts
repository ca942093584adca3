import { cite, getReportedNeighbors, type Mistake } from '#checks'
import { binaryTreeAdvice } from '../advice.ts'
import { findDisplayedReports } from '../checks/reports.ts'

export const starShapedTree: Mistake = {
  slug: 'star',
  title: 'The tree is a star',
  cause:
    'All nodes connect to a single hub. The tree is shallow, but the hub has to send every value to every node.',
  fix: `Give each node two to seven children. Even with two, a tree of 100 nodes has a depth of only six. ${binaryTreeAdvice}`,
  *evidence(run, finding) {
    if (finding?.reason !== 'degree-too-high') return
    const hub = finding.steps[0]?.node
    const others = [...getReportedNeighbors(run)].filter(([node]) => node !== hub)
    if (others.length === 0 || others.some(([, neighbors]) => neighbors.join() !== hub)) return
    yield cite(
      findDisplayedReports(run, finding),
      `${hub} is the only neighbor of all ${others.length} other nodes.`,
    )
  },
  /** A tree with too many children per node looks like a star only in a small cluster. */
  isRefutedBy: (run) => [...getReportedNeighbors(run).values()].filter(({ length }) => length > 1).length > 1,
}
