import type { Canvas } from '../../format/render-options.ts'
import { padEnd, pluralize, truncate } from '../../format/text.ts'
import { type LinkState, listLinkStates } from '../../models/cluster/link-state.ts'
import {
  buildNetworkScene,
  listUsedLinks,
  type NetworkScene,
  noteWidth,
} from '../../models/cluster/network-scene.ts'
import { isCounter, type NetworkView } from '../../models/cluster/network-view.ts'
import { formatSideName } from '../../models/cluster/partition-sides.ts'
import { getPairKey } from '../../models/cluster/route.ts'
import { isFullMesh } from '../../models/cluster/topology-shape.ts'
import { countInFlight, type ValueFlow } from '../../models/cluster/value-flow.ts'
import { judgeNodes, type NodeStatus, type PictureCursor } from '../../models/network/node-status.ts'
import { renderHopChart } from './hop-chart.ts'
import { renderHopGroups } from './hop-groups.ts'
import { countLegendRows, listExplainedStatuses, renderNetworkLegend, styleNode } from './legend.ts'
import { drawLinks } from './links.ts'
import { Plotter } from './plotter.ts'
import { renderRowAnnotations } from './row-annotations.ts'

const minAnnotatedHeight = 7
const annotationWidth = 19
const minChartNodes = 9
const chartGap = 5

/**
 * Draws the nodes, and the route of the selected value by the cursor's time. Falls back to groups of nodes without
 * links if that doesn't fit. The last lines are the legend, which also says what the picture omits.
 */
export function renderNetwork(
  network: NetworkView,
  flow: ValueFlow,
  cursor: PictureCursor,
  { isAnnotated = false, ...canvas }: Canvas & { isAnnotated?: boolean },
): string[] {
  const legendRows = isAnnotated ? countLegendRows(network, cursor.at, canvas) : 1
  const bounds = { width: canvas.width, height: canvas.height - legendRows }
  const scene = buildNetworkScene(network, flow, cursor, bounds)
  if (scene === undefined) return renderHopGroups(network, flow, cursor, canvas, legendRows)
  const { positions } = scene
  const nodeRows = Math.max(...[...positions.values()].map(({ y }) => y)) + 1
  // The extra line is for notes and detours. It's always there, so the layout doesn't shift when one appears.
  const height = Math.min(bounds.height, nodeRows + 1)
  const plotter = new Plotter(bounds.width, height, canvas.symbols)
  const statuses = judgeNodes(network, flow, cursor)
  drawNodes(plotter, scene, statuses, cursor, canvas)
  drawWalls(plotter, scene, { ...canvas, height })
  const links = listLinkStates(network, flow, cursor, scene.links).filter((link) => isVisible(link, scene))
  const markers = drawLinks(plotter, scene, links, canvas.symbols)
  if (scene.walls.length > 0) markers.push('partition')
  const graph = plotter.render(canvas.paint)
  const hiddenMessages =
    countInFlight(flow, cursor.at) - markers.filter((marker) => marker === 'inFlight').length
  const omitted = [
    describeOmittedLinks(network, flow, links, cursor.at),
    hiddenMessages > 0 && isAnnotated && `${hiddenMessages} in flight`,
  ].filter(Boolean)
  const omission = omitted.length > 0 ? `${omitted.join(' and ')} not drawn` : undefined
  const legend = renderNetworkLegend(
    listExplainedStatuses(statuses, flow),
    markers,
    canvas,
    legendRows,
    omission,
  )
  if (!isAnnotated) return [...graph, ...legend]
  const isSingleRow = nodeRows === 1 && positions.size > 1 && scene.wires.size === 0
  const hasSpace = canvas.height >= minAnnotatedHeight && canvas.width >= positions.size * annotationWidth
  if (!isSingleRow || !hasSpace) {
    const left = Math.max(...[...positions].map(([node, { x }]) => x + `* ${node}`.length)) + chartGap
    const margin = { ...canvas, width: bounds.width - left, height: bounds.height }
    let sidebar: string[] = []
    if (flow.value && positions.size >= minChartNodes) sidebar = renderHopChart(flow.value, cursor.at, margin)
    else if (scene.labels !== 'noted' && (flow.value || isCounter(network)))
      sidebar = renderNodeNotes(statuses, margin)
    for (const [row, line] of sidebar.entries()) graph[row] = padEnd(graph[row] ?? '', left) + line
    return [...graph, ...legend]
  }
  const { above, below } = renderRowAnnotations(network, flow, statuses, positions, cursor, canvas)
  return [...above, ...graph, ...below, ...legend]
}

function isVisible({ role, marks }: LinkState, { drawsIdleLinks, walls }: NetworkScene): boolean {
  // A wall already shows which links are cut.
  return (
    drawsIdleLinks || role !== 'idle' || marks.some(({ kind }) => kind === 'unsent' || walls.length === 0)
  )
}

function drawNodes(
  plotter: Plotter,
  { positions, labels }: NetworkScene,
  statuses: Map<string, NodeStatus>,
  cursor: PictureCursor,
  { symbols }: Canvas,
): void {
  const gap = labels === 'tight' ? '' : ' '
  for (const [node, { x, y, labelSide }] of positions) {
    const status = statuses.get(node) as NodeStatus
    const { glyph, tone } = styleNode(status, symbols)
    const left = labelSide === 'left' ? x - node.length - 2 * gap.length : x + 1
    plotter.reserve({ x: left, y }, gap + node + gap, status.mark && 'bad')
    if (node === cursor.node) plotter.reserve({ x: left + gap.length, y }, node, 'selected')
    plotter.reserve({ x, y }, glyph, tone)
    if (labels === 'noted')
      plotter.write(
        { x, y: y + 1 },
        truncate(status.note, noteWidth, symbols.ellipsis),
        status.mark ? 'bad' : 'quiet',
      )
  }
}

/** For a small cluster whose links leave no room below the nodes. The padding keeps a centered picture still. */
function renderNodeNotes(
  statuses: Map<string, NodeStatus>,
  { width, height, paint, symbols }: Canvas,
): string[] {
  if (statuses.size > height || width < noteWidth) return []
  const lineWidth = Math.min(width, annotationWidth)
  return [...statuses].map(([node, { note, mark }]) => {
    const text = note === '' ? '' : truncate(`${node} ${note}`, lineWidth, symbols.ellipsis)
    return padEnd(paint(mark ? 'bad' : 'quiet', text), lineWidth)
  })
}

function drawWalls(plotter: Plotter, { walls }: NetworkScene, { height, symbols }: Canvas): void {
  if (walls.length > 0) plotter.write({ x: 0, y: 0 }, formatSideName(0), 'warn')
  for (const [index, x] of walls.entries()) {
    for (let y = 0; y < height; y++) plotter.reserve({ x, y }, symbols.network.partition, 'warn')
    plotter.write({ x: x + 3, y: 0 }, formatSideName(index + 1), 'warn')
  }
}

function describeOmittedLinks(
  { shape }: NetworkView,
  flow: ValueFlow,
  links: LinkState[],
  at: number,
): string | undefined {
  const drawn = new Set(links.map(getPairKey))
  const used = new Set(listUsedLinks(flow, at).map(getPairKey))
  const hidden = [...used].filter((key) => !drawn.has(key)).length
  if (hidden > 0) return `${hidden} of ${pluralize(used.size, 'used link')}`
  const size = shape.order.length
  const isComplete = isFullMesh(shape)
    ? drawn.size === (size * (size - 1)) / 2
    : shape.edges.every(([from, to]) => drawn.has(getPairKey({ from, to })))
  if (isComplete) return undefined
  return shape.reportedBy ? 'some links' : 'unused links'
}
