import {
  checkAcyclic,
  checkConnected,
  checkDiameter,
  getReportedNeighbors,
  type Mistake,
  pluralize,
} from '#checks'
import { binaryTreeAdvice } from '../advice.ts'

export const chainShapedTree: Mistake = {
  slug: 'chain',
  title: 'The tree is a chain',
  cause:
    'Each node forwards values to the adjacent nodes in the list, which forms the deepest possible tree.',
  fix: `Give each node at least two children. ${binaryTreeAdvice}`,
  evidence(run) {
    if (checkDiameter(run).kind !== 'fails') return undefined
    if (checkAcyclic(run).kind !== 'holds' || checkConnected(run).kind !== 'holds') return undefined
    const overlay = getReportedNeighbors(run)
    const ends = [...overlay].filter(([, neighbors]) => neighbors.length === 1).map(([node]) => node)
    if (ends.length !== 2) return undefined
    return `No node has more than two neighbors. All ${pluralize(overlay.size, 'node')} form a chain of ${pluralize(overlay.size - 1, 'hop')} from ${ends[0]} to ${ends[1]}.`
  },
}
