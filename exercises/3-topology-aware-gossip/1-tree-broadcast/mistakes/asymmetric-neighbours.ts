import { cite, getReportedNeighbors, type Mistake, pluralize } from '#checks'
import { findDisplayedReports } from '../checks/reports.ts'

export const asymmetricNeighbors: Mistake = {
  slug: 'asymmetric-neighbours',
  title: 'Asymmetric neighbor lists',
  cause:
    'The nodes disagree about the tree. They may be building it from node.peers, which is different on every node. Other causes are a neighbor list that omits the parent, and mismatched parent and child formulas.',
  fix: "Compute the tree from node.nodeIds, which is identical on every node. A node's neighbors are its parent and its children.",
  *evidence(run, finding) {
    if (finding?.reason !== 'asymmetric-edge') return
    const overlay = getReportedNeighbors(run)
    const oneSided = [...overlay].flatMap(([node, neighbors]) =>
      neighbors.filter((other) => overlay.get(other)?.includes(node) === false),
    )
    yield cite(
      findDisplayedReports(run, finding),
      `The "tree_info" replies list ${pluralize(oneSided.length, 'edge')} at only one end.`,
    )
  },
}
