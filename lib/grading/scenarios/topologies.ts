import type { Topology } from '../../simulator/trace/plan.ts'

/** n1 … nN */
export function nodeIds(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `n${index + 1}`)
}

/** Every edge stands at both its ends. */
function connect(nodes: string[], edges: [number, number][]): Topology {
  const topology: Topology = Object.fromEntries(nodes.map((node) => [node, []]))
  for (const [a, b] of edges) {
    const [from, to] = [nodes[a] as string, nodes[b] as string]
    topology[from]?.push(to)
    topology[to]?.push(from)
  }
  return topology
}

export function lineTopology(count: number): Topology {
  return connect(
    nodeIds(count),
    Array.from({ length: count - 1 }, (_, index) => [index, index + 1]),
  )
}

/** Each with the next `reach` on either side as its neighbours. More than twice as many nodes, or edges come twice. */
export function ringTopology(count: number, reach = 1): Topology {
  return connect(
    nodeIds(count),
    Array.from({ length: count * reach }, (_, edge) => {
      const index = Math.floor(edge / reach)
      return [index, (index + 1 + (edge % reach)) % count]
    }),
  )
}

/** All around the first node. */
export function starTopology(count: number): Topology {
  return connect(
    nodeIds(count),
    Array.from({ length: count - 1 }, (_, index) => [0, index + 1]),
  )
}

/** A square, row by row. */
export function gridTopology(side: number): Topology {
  return rectangularGridTopology(side * side, side)
}

/** Rows of so many nodes each; the last may be shorter. */
export function rectangularGridTopology(count: number, length: number): Topology {
  const edges: [number, number][] = []
  for (let here = 0; here < count; here++) {
    if ((here + 1) % length !== 0 && here + 1 < count) edges.push([here, here + 1])
    if (here + length < count) edges.push([here, here + length])
  }
  return connect(nodeIds(count), edges)
}

/** From the first node down, each with so many children. */
export function treeTopology(count: number, children: number): Topology {
  return connect(
    nodeIds(count),
    Array.from({ length: count - 1 }, (_, index) => [Math.floor(index / children), index + 1]),
  )
}

/** Everybody is everybody's neighbour. */
export function fullMeshTopology(count: number): Topology {
  const edges: [number, number][] = []
  for (let a = 0; a < count; a++) for (let b = a + 1; b < count; b++) edges.push([a, b])
  return connect(nodeIds(count), edges)
}
