import { checkSymmetric, formatList, getReportedNeighbors, type Mistake, pluralize } from '#checks'

export const asymmetricNeighbors: Mistake = {
  slug: 'asymmetric-neighbours',
  title: 'Asymmetric neighbor lists',
  cause:
    'The nodes disagree about the tree. They may be building it from node.peers, which is different on every node. Other causes are a neighbor list that omits the parent, and mismatched parent and child formulas.',
  fix: "Compute the tree from node.nodeIds, which is identical on every node. A node's neighbors are its parent and its children.",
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
