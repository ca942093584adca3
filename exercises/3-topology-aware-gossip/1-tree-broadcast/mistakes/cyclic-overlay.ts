import { cite, getReportedNeighbors, type Mistake } from '#checks'
import { findDisplayedReports } from '../checks/reports.ts'

export const cyclicOverlay: Mistake = {
  slug: 'cyclic-overlay',
  title: 'The overlay has a cycle',
  cause:
    'The overlay has more than the n − 1 edges of a tree, as in a ring or a tree with shortcuts. Some node then receives a value over two paths.',
  fix: "Give each non-root node one parent, chosen from earlier in the node list. The resulting n − 1 edges can't form a cycle.",
  *evidence(run, finding) {
    if (finding?.reason !== 'cycle') return
    const overlay = getReportedNeighbors(run)
    const edges = [...overlay.values()].flat().length / 2
    if (edges < overlay.size) return
    yield cite(
      findDisplayedReports(run, finding),
      `The ${overlay.size} nodes reported ${edges} edges. A tree has ${overlay.size - 1}.`,
    )
  },
}
