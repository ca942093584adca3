import { getReportedNeighbors, type Run } from '#checks'

/** The nodes on `root`'s side of its tree edge to `parent`, including `root`. */
export function findSubtree(run: Run, root: string, parent: string): Set<string> {
  const neighbors = getReportedNeighbors(run)
  const subtree = new Set([root])
  for (const node of subtree)
    for (const next of neighbors.get(node) ?? []) if (node !== root || next !== parent) subtree.add(next)
  return subtree
}
