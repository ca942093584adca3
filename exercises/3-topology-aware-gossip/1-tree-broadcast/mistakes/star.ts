import { getReportedNeighbors, type Mistake, pluralize } from '#checks'
import { treeByPlaces } from '../advice.ts'
import { mostNeighbours } from '../bounds.ts'

export const star: Mistake = {
  slug: 'star',
  title: 'One node has all the others for neighbours',
  cause:
    'All nodes hang on one. It is a tree and a very flat one, but the one in the middle must send every value to everybody.',
  fix: `Let a node have few children, two to seven, and these have children in turn: with two, a hundred nodes are six edges deep. ${treeByPlaces}`,
  /** One node is the neighbour of all others, and nobody else has a neighbour but it. */
  evidence(run) {
    const { nodes } = run.trace.plan
    const named = getReportedNeighbors(run)
    const hub = nodes.find((node) => named.get(node)?.length === nodes.length - 1)
    if (hub === undefined || nodes.length - 1 <= mostNeighbours) return undefined
    const isStar = [...named].every(
      ([node, others]) => node === hub || (others.length === 1 && others[0] === hub),
    )
    if (!isStar) return undefined
    return `${hub} is the neighbour of all ${pluralize(nodes.length - 1, 'other node')}, and each of them has ${hub} alone.`
  },
}
