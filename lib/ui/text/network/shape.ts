import { distancesFrom } from '../../../grading/checks/network/graph.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'

/**
 * What a cluster looks like, worked out from who has whom for a neighbour. `order` is how its nodes follow each other:
 * along a line or ring, row by row in a grid, around a circle; a star or tree begins with its middle or root.
 */
export type TopologyShape = {
  kind: 'line' | 'ring' | 'grid' | 'star' | 'tree' | 'circle'
  order: string[]
  /** None where everybody is everybody's neighbour: those edges say nothing. */
  edges: [string, string][]
  /** Of a grid. */
  columns?: number
}

export function detectShape(nodes: string[], topology: Topology | undefined): TopologyShape {
  const edges = edgesOf(nodes, topology ?? {})
  const near = neighboursBy(nodes, edges)
  const degree = (node: string) => near[node]?.length ?? 0
  const [first = ''] = nodes
  const isJoined = distancesFrom(near, first).size === nodes.length
  const isTree = isJoined && edges.length === nodes.length - 1
  if (isTree && nodes.every((node) => degree(node) <= 2)) {
    const start = nodes.find((node) => degree(node) <= 1) ?? first
    return { kind: 'line', order: [...distancesFrom(near, start).keys()], edges }
  }
  if (isTree) {
    const middle = nodes.find((node) => degree(node) === edges.length)
    const order = [...distancesFrom(near, middle ?? first).keys()]
    return { kind: middle === undefined ? 'tree' : 'star', order, edges }
  }
  if (isJoined && edges.length === nodes.length && nodes.every((node) => degree(node) === 2))
    return { kind: 'ring', order: around(near, first), edges }
  const columns = isJoined ? columnsOf(nodes, edges) : undefined
  if (columns !== undefined) return { kind: 'grid', order: nodes, edges, columns }
  const isComplete = edges.length === (nodes.length * (nodes.length - 1)) / 2
  return { kind: 'circle', order: nodes, edges: isComplete ? [] : edges }
}

/** Each edge once, even where only one of its ends knows of it. */
function edgesOf(nodes: string[], topology: Topology): [string, string][] {
  const places = new Map(nodes.map((node, index) => [node, index]))
  const edges = new Map<string, [string, string]>()
  for (const node of nodes) {
    for (const other of topology[node] ?? []) {
      const [a, b] = [places.get(node) ?? 0, places.get(other) ?? -1]
      if (b === -1 || a === b) continue
      const edge: [string, string] = a < b ? [node, other] : [other, node]
      edges.set(edge.join(' '), edge)
    }
  }
  return [...edges.values()]
}

function neighboursBy(nodes: string[], edges: [string, string][]): Topology {
  const near: Topology = Object.fromEntries(nodes.map((node) => [node, []]))
  for (const [a, b] of edges) {
    near[a]?.push(b)
    near[b]?.push(a)
  }
  return near
}

function around(near: Topology, start: string): string[] {
  const order = [start]
  for (let at: string | undefined = start; at !== undefined; ) {
    at = near[at]?.find((other) => !order.includes(other))
    if (at !== undefined) order.push(at)
  }
  return order
}

/** How wide the grid is whose rows, one after the other, are these nodes; undefined where they are none. */
function columnsOf(nodes: string[], edges: [string, string][]): number | undefined {
  const places = new Map(nodes.map((node, index) => [node, index]))
  const steps = edges.map(([a, b]): [number, number] => [places.get(a) ?? 0, places.get(b) ?? 0])
  const columns = Math.max(...steps.map(([a, b]) => b - a))
  const rows = nodes.length / columns
  const isGrid =
    Number.isInteger(rows) &&
    edges.length === rows * (columns - 1) + columns * (rows - 1) &&
    steps.every(([a, b]) => b - a === columns || (b - a === 1 && b % columns !== 0))
  return isGrid ? columns : undefined
}
