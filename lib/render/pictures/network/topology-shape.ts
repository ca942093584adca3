import type { NetworkView } from '../../../analysis/propagation/network-view.ts'
import { buildAdjacency, distancesFrom } from '../../../rules/checks/graph.ts'
import { memoizePerRun } from '../../../rules/checks/memoize-per-run.ts'
import { getTopologyInUse } from '../../../rules/checks/values/missing-values.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'

/**
 * `order` is the drawing order: along a line, ring or circle, or row by row in a grid. A star starts with its hub
 * and a tree with its root.
 */
export type TopologyShape = {
  kind: 'line' | 'ring' | 'grid' | 'star' | 'tree' | 'circle'
  order: string[]
  /** Empty for a full mesh, where edges would only add clutter. */
  edges: [string, string][]
  /** Set only for grids. */
  columns?: number
}

/** A topology that the task lets nodes ignore counts only if they follow it, which a playground can't know in advance. */
export const getRunShape = memoizePerRun((network: NetworkView) => {
  const { nodes, topology, allowsAnyLink } = network.trace.plan
  if (!allowsAnyLink) return detectShape(nodes, topology)
  return detectShape(nodes, network.isLive ? undefined : getTopologyInUse(network))
})

export function detectShape(nodes: string[], topology: Topology | undefined): TopologyShape {
  const edges = listEdges(nodes, topology ?? {})
  const adjacency = buildAdjacency(nodes, edges)
  const degree = (node: string) => adjacency[node]?.length ?? 0
  const [first = ''] = nodes
  const isConnected = distancesFrom(adjacency, first).size === nodes.length
  const isTree = isConnected && edges.length === nodes.length - 1
  if (isTree && nodes.every((node) => degree(node) <= 2)) {
    const start = nodes.find((node) => degree(node) <= 1) ?? first
    return { kind: 'line', order: [...distancesFrom(adjacency, start).keys()], edges }
  }
  if (isTree) {
    const hub = nodes.find((node) => degree(node) === edges.length)
    const order = [...distancesFrom(adjacency, hub ?? first).keys()]
    return { kind: hub === undefined ? 'tree' : 'star', order, edges }
  }
  if (isConnected && edges.length === nodes.length && nodes.every((node) => degree(node) === 2))
    return { kind: 'ring', order: walkRing(adjacency, first), edges }
  const columns = isConnected ? detectGridColumns(nodes, edges) : undefined
  if (columns !== undefined) return { kind: 'grid', order: nodes, edges, columns }
  const isComplete = edges.length === (nodes.length * (nodes.length - 1)) / 2
  return { kind: 'circle', order: nodes, edges: isComplete ? [] : edges }
}

/** Whether three or more nodes can all send to each other, so that an unused link says nothing. */
export function isFullMesh({ order, edges }: TopologyShape): boolean {
  return order.length > 2 && (edges.length === 0 || edges.length === (order.length * (order.length - 1)) / 2)
}

/** Undirected edges, including those that only one endpoint lists. */
function listEdges(nodes: string[], topology: Topology): [string, string][] {
  const indexes = new Map(nodes.map((node, index) => [node, index]))
  const edges = new Map<string, [string, string]>()
  for (const node of nodes) {
    for (const other of topology[node] ?? []) {
      const a = indexes.get(node) ?? 0
      const b = indexes.get(other) ?? -1
      if (b === -1 || a === b) continue
      const edge: [string, string] = a < b ? [node, other] : [other, node]
      edges.set(edge.join(' '), edge)
    }
  }
  return [...edges.values()]
}

function walkRing(adjacency: Topology, start: string): string[] {
  const order = [start]
  for (let current: string | undefined = start; current !== undefined;) {
    current = adjacency[current]?.find((other) => !order.includes(other))
    if (current !== undefined) order.push(current)
  }
  return order
}

/** The number of columns if the nodes form a grid in row-major order. Its last row may be shorter. */
function detectGridColumns(nodes: string[], edges: [string, string][]): number | undefined {
  const indexes = new Map(nodes.map((node, index) => [node, index]))
  const indexPairs = edges.map(([a, b]): [number, number] => [indexes.get(a) ?? 0, indexes.get(b) ?? 0])
  const columns = Math.max(...indexPairs.map(([a, b]) => b - a))
  const rows = Math.ceil(nodes.length / columns)
  const isGrid =
    edges.length === 2 * nodes.length - rows - columns &&
    indexPairs.every(([a, b]) => b - a === columns || (b - a === 1 && b % columns !== 0))
  return isGrid ? columns : undefined
}
