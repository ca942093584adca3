import type { Canvas } from '../../format/render-options.ts'
import { padEnd, pluralize, truncate } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { findPartitionSides, formatSideName, maxDrawnSides } from '../../models/cluster/partition-sides.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import { judgeNodes, type NodeStatus, type PictureCursor } from '../../models/network/node-status.ts'
import { listExplainedStatuses, renderNetworkLegend, styleNode } from './legend.ts'

/**
 * Draws one cell per node, grouped by side during a partition, and otherwise by hops from the value's origin.
 * Nodes are labeled if there is space, and the selected node always is.
 */
export function renderHopGroups(
  network: NetworkView,
  flow: ValueFlow,
  cursor: PictureCursor,
  canvas: Canvas,
  legendRows: number,
): string[] {
  const { width, paint, symbols } = canvas
  const height = canvas.height - legendRows
  const sides = findPartitionSides(network, cursor.at)
  const groups =
    sides.length > 1 && sides.length <= maxDrawnSides
      ? sides.map((nodes, index) => ({ name: formatSideName(index), nodes }))
      : groupByHops(network, flow, height)
  const indent = Math.max(...groups.map(({ name }) => name.length)) + 2
  const labelWidth = 2 + Math.max(...network.propagation.nodes.map((node) => node.length))
  const measureLayout = (cellWidth: number) => {
    const perRow = Math.max(1, Math.floor((width - indent - labelWidth) / cellWidth))
    const rows = groups.reduce((sum, { nodes }) => sum + Math.ceil(nodes.length / perRow), 0)
    return { cellWidth, perRow, rows }
  }
  const layouts = [labelWidth, 2, 1].map(measureLayout)
  const { cellWidth, perRow } = layouts.find(({ rows }) => rows <= height) ?? measureLayout(1)
  const statuses = judgeNodes(network, flow, cursor)
  const draw = (node: string) => {
    const { glyph, tone } = styleNode(statuses.get(node) as NodeStatus, symbols)
    const isSelected = node === cursor.node
    const name = isSelected ? paint('selected', node) : cellWidth === labelWidth ? node : ''
    return padEnd(paint(tone, glyph) + name, cellWidth)
  }
  const lines = groups.flatMap(({ name, nodes }) =>
    Array.from({ length: Math.ceil(nodes.length / perRow) }, (_, row) => {
      const cells = nodes.slice(row * perRow, (row + 1) * perRow).map(draw)
      const heading = paint('quiet', padEnd(row === 0 ? name : '', indent))
      return truncate((heading + cells.join('')).trimEnd(), width, symbols.ellipsis)
    }),
  )
  const omission = lines.length > height ? 'links and some nodes not drawn' : 'links not drawn'
  return [
    ...lines.slice(0, Math.max(0, height)),
    ...renderNetworkLegend(listExplainedStatuses(statuses, flow), [], canvas, legendRows, omission),
  ]
}

/** Uses the hops that the value took. Merges adjacent counts to fit in `rows`. */
function groupByHops(
  { propagation, isLive }: NetworkView,
  { value }: ValueFlow,
  rows: number,
): { name: string; nodes: string[] }[] {
  const { nodes } = propagation
  // Hops mean nothing unless the value spread from one node.
  if (value === undefined || [...value.presence.values()].filter(([first]) => first?.hops === 0).length > 1)
    return [{ name: 'nodes', nodes }]
  const hopsTo = (node: string) => value.presence.get(node)?.[0]?.hops
  const nearestFirst = nodes.toSorted((a, b) => (hopsTo(a) ?? 0) - (hopsTo(b) ?? 0))
  const farthest = hopsTo(nearestFirst.at(-1) ?? '') ?? 0
  const unreached = nodes.filter((node) => hopsTo(node) === undefined)
  const hopsPerGroup = Math.max(1, Math.ceil(farthest / Math.max(1, rows - 1 - Math.sign(unreached.length))))
  const groups = [{ name: 'origin', nodes: nodes.filter((node) => hopsTo(node) === 0) }]
  for (let first = 1; first <= farthest; first += hopsPerGroup) {
    const last = Math.min(farthest, first + hopsPerGroup - 1)
    const name = first === last ? pluralize(first, 'hop') : `${first}-${last} hops`
    groups.push({ name, nodes: nearestFirst.filter((node) => isBetween(hopsTo(node), first, last)) })
  }
  return [...groups, { name: isLive ? 'not yet' : 'never', nodes: unreached }].filter(
    (group) => group.nodes.length > 0,
  )
}

function isBetween(hops: number | undefined, first: number, last: number): boolean {
  return hops !== undefined && first <= hops && hops <= last
}
