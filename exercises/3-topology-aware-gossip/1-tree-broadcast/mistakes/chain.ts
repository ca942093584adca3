import {
  checkAcyclic,
  checkConnected,
  checkDiameter,
  getReportedNeighbors,
  type Mistake,
  pluralize,
} from '#checks'
import { treeByPlaces } from '../advice.ts'

export const chain: Mistake = {
  slug: 'chain',
  title: 'The nodes stand in a row',
  cause: 'Every node passes values to those beside it in the list. That is a tree, and the deepest there is.',
  fix: `Give each node two children or more. ${treeByPlaces}`,
  /** The nodes stand in a row, each joined to the one before it and the one behind it, and the row is too long. */
  evidence(run) {
    if (checkDiameter(run).kind !== 'fails') return undefined
    if (checkAcyclic(run).kind !== 'holds' || checkConnected(run).kind !== 'holds') return undefined
    const named = getReportedNeighbors(run)
    const ends = [...named].filter(([, neighbours]) => neighbours.length === 1).map(([node]) => node)
    if (ends.length !== 2) return undefined
    return `No node has more than two neighbours: all ${pluralize(named.size, 'node')} stand in a row from ${ends[0]} to ${ends[1]}, ${pluralize(named.size - 1, 'hop')} apart.`
  },
}
