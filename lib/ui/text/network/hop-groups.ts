import { distancesFrom } from '../../../grading/checks/network/graph.ts'
import type { Canvas } from '../render-options.ts'
import { padEnd, pluralize, truncate } from '../text.ts'
import { markerTones, renderNetworkLegend } from './legend.ts'
import {
  getNodeMarker,
  type NetworkCursor,
  type NetworkView,
  type NodeMarker,
  type ValueFlow,
} from './network.ts'

/**
 * A cell a node, those that are equally far from the value's origin together. With names where they have room; the
 * node in question always has its own. The places of nodes do not change with time.
 */
export function renderHopGroups(
  network: NetworkView,
  spread: ValueFlow,
  shown: NetworkCursor,
  canvas: Canvas,
): string[] {
  const { width, height, paint, symbols } = canvas
  const groups = groupsOf(network, spread, height - 1)
  const indent = Math.max(...groups.map(({ name }) => name.length)) + 2
  const label = 2 + Math.max(...network.propagation.nodes.map((node) => node.length))
  const rowsFor = (cell: number) => {
    const perRow = Math.max(1, Math.floor((width - indent - label) / cell))
    return {
      cell,
      perRow,
      rows: groups.reduce((sum, { nodes }) => sum + Math.ceil(nodes.length / perRow), 0),
    }
  }
  const sizes = [label, 2, 1].map(rowsFor)
  const { cell, perRow } = sizes.find(({ rows }) => rows < height) ?? rowsFor(1)
  const looks = new Set<NodeMarker>()
  const draw = (node: string) => {
    const look = getNodeMarker(network, spread, node, shown)
    if (spread.value !== undefined || look !== 'waits') looks.add(look)
    const isChosen = node === shown.node
    const name = isChosen ? paint('selected', node) : cell === label ? node : ''
    return padEnd(paint(markerTones[look], symbols.network[look]) + name, cell)
  }
  const lines = groups.flatMap(({ name, nodes }) =>
    Array.from({ length: Math.ceil(nodes.length / perRow) }, (_, row) => {
      const cells = nodes.slice(row * perRow, (row + 1) * perRow).map(draw)
      const heading = paint('quiet', padEnd(row === 0 ? name : '', indent))
      return truncate((heading + cells.join('')).trimEnd(), width, symbols.ellipsis)
    }),
  )
  return [...lines.slice(0, Math.max(0, height - 1)), renderNetworkLegend(looks, canvas)]
}

/**
 * By the way that the topology leaves to the value; where it doesn't keep to a topology, by the way that it took. With
 * few rows, several distances share one.
 */
function groupsOf(
  { shape, propagation, trace }: NetworkView,
  { value, isCluttered }: ValueFlow,
  rows: number,
): { name: string; nodes: string[] }[] {
  const { nodes } = propagation
  if (value === undefined) return [{ name: 'nodes', nodes }]
  const origin = value.written?.node ?? nodes[0] ?? ''
  const distances = distancesFrom(trace.plan.topology ?? {}, origin)
  const far = (node: string) =>
    shape.edges.length > 0 && !isCluttered ? distances.get(node) : value.presence.get(node)?.[0]?.hops
  const nearestFirst = nodes.toSorted((one, two) => (far(one) ?? 0) - (far(two) ?? 0))
  const farthest = far(nearestFirst.at(-1) ?? '') ?? 0
  const apart = nodes.filter((node) => far(node) === undefined)
  const each = Math.max(1, Math.ceil(farthest / Math.max(1, rows - 1 - Math.sign(apart.length))))
  const groups = [{ name: 'origin', nodes: nodes.filter((node) => far(node) === 0) }]
  for (let first = 1; first <= farthest; first += each) {
    const last = Math.min(farthest, first + each - 1)
    const name = first === last ? pluralize(first, 'hop') : `${first}-${last} hops`
    groups.push({ name, nodes: nearestFirst.filter((node) => isBetween(far(node), first, last)) })
  }
  return [...groups, { name: unreached, nodes: apart }].filter((group) => group.nodes.length > 0)
}

function isBetween(hops: number | undefined, first: number, last: number): boolean {
  return hops !== undefined && first <= hops && hops <= last
}

const unreached = 'never'
