import { Forest } from '../../../grading/checks/network/graph.ts'

/** `from` lists `to` as a tree neighbor, but `to` doesn't list it back, or other edges already connect the two. */
export type InvalidEdge = { kind: 'one-sided' | 'cycle'; from: string; to: string }

/**
 * The edges that keep the reported neighbors from forming a tree. An edge to a node that wasn't asked isn't one-sided,
 * and a one-sided edge isn't part of any cycle.
 */
export function findInvalidEdges(neighbors: Map<string, string[]>): InvalidEdge[] {
  const invalid: InvalidEdge[] = []
  const forest = new Forest()
  const visited = new Set<string>()
  for (const [from, listed] of neighbors) {
    visited.add(from)
    for (const to of new Set(listed)) {
      if (neighbors.get(to)?.includes(from) === false) invalid.push({ kind: 'one-sided', from, to })
      else if (!visited.has(to) && forest.add(from, to)) invalid.push({ kind: 'cycle', from, to })
    }
  }
  return invalid
}
