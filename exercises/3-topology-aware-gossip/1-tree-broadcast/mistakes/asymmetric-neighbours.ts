import { checkSymmetric, formatList, getReportedNeighbors, type Mistake, pluralize } from '#checks'

export const asymmetricNeighbours: Mistake = {
  slug: 'asymmetric-neighbours',
  title: 'Two nodes disagree about an edge between them',
  cause:
    'Each node works out its neighbours from something that differs from node to node, such as node.peers, in which the node itself is missing; or neighbors names the children and leaves out the parent; or the formulas for parent and children do not match.',
  fix: 'Work out the tree from what is the same for all, node.nodeIds in its order, and give both: the parent, and as children exactly those whose parent this node is.',
  supersedes: ['cyclic-overlay'],
  /** A node names another as its neighbour, which does not name it, and this is so on many edges. */
  evidence(run) {
    if (checkSymmetric(run).kind !== 'fails') return undefined
    const named = getReportedNeighbors(run)
    const oneSided = [...named].flatMap(([node, neighbours]) =>
      neighbours
        // A node that names itself, or one that does not exist, has another fault.
        .filter((other) => other !== node && named.has(other) && !named.get(other)?.includes(node))
        .map((other) => ({ node, other })),
    )
    const [first] = oneSided
    if (first === undefined) return undefined
    const theirs = named.get(first.other) ?? []
    const others = oneSided.length === 1 ? '' : ` (${pluralize(oneSided.length - 1, 'other edge')} likewise.)`
    return `${first.node} names ${first.other} as its neighbour, and ${first.other} names ${theirs.length === 0 ? 'nobody' : `only ${formatList(theirs, 8)}`}.${others}`
  },
}
