import { Forest } from '../../../grading/checks/network/graph.ts'

/** `from` lists `to` as a tree neighbor, but isn't listed back, is already connected to it, or is the same node. */
export type InvalidEdge = { kind: 'one-sided' | 'cycle' | 'self'; from: string; to: string }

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
      if (to === from) invalid.push({ kind: 'self', from, to })
      else if (neighbors.get(to)?.includes(from) === false) invalid.push({ kind: 'one-sided', from, to })
      else if (!visited.has(to) && forest.add(from, to)) invalid.push({ kind: 'cycle', from, to })
    }
  }
  return invalid
}
