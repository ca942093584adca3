import { checkSymmetric, formatList, getReportedNeighbors, type Mistake, pluralize } from '#checks'

export const asymmetricNeighbors: Mistake = {
  slug: 'asymmetric-neighbours',
  title: 'Asymmetric neighbor lists',
  cause:
    'Nodes compute their neighbors from data that differs per node, such as node.peers, which omits the node itself. The list may also omit the parent, or the parent and child formulas may not match.',
  fix: 'Compute the tree from node.nodeIds, which is identical on every node. List the parent, plus exactly the nodes whose parent is this node.',
  supersedes: ['cyclic-overlay'],
  evidence(run) {
    if (checkSymmetric(run).kind !== 'fails') return undefined
    const overlay = getReportedNeighbors(run)
    const oneSided = [...overlay].flatMap(([node, neighbors]) =>
      neighbors
        // Self-loops and unknown nodes are diagnosed separately.
        .filter((other) => other !== node && overlay.has(other) && !overlay.get(other)?.includes(node))
        .map((other) => ({ node, other })),
    )
    const [first] = oneSided
    if (first === undefined) return undefined
    const otherNeighbors = overlay.get(first.other) ?? []
    return `${first.node} lists ${first.other} as a neighbor but is missing from ${first.other}'s list (${formatList(otherNeighbors, 8)}). The run has ${pluralize(oneSided.length, 'one-sided edge')}.`
  },
}
