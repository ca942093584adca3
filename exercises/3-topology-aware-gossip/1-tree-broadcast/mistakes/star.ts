import { getReportedNeighbors, type Mistake, pluralize } from '#checks'
import { binaryTreeAdvice } from '../advice.ts'
import { maxNeighbors } from '../bounds.ts'

export const starShapedTree: Mistake = {
  slug: 'star',
  title: 'The tree is a star',
  cause:
    'All nodes connect to a single hub. The tree is shallow, but the hub has to send every value to every node.',
  fix: `Give each node two to seven children. Even with two, a tree of 100 nodes has a depth of only six. ${binaryTreeAdvice}`,
  evidence(run) {
    const { nodes } = run.trace.plan
    const overlay = getReportedNeighbors(run)
    const hub = nodes.find((node) => overlay.get(node)?.length === nodes.length - 1)
    if (hub === undefined || nodes.length - 1 <= maxNeighbors) return undefined
    const isStar = [...overlay].every(
      ([node, others]) => node === hub || (others.length === 1 && others[0] === hub),
    )
    if (!isStar) return undefined
    return `${hub} is the only neighbor of all ${pluralize(nodes.length - 1, 'other node')}.`
  },
}
