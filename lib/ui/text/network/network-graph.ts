import { formatExactTime } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import { padEnd, pluralize } from '../../format/text.ts'
import { type LinkState, listLinkStates } from '../../models/cluster/link-state.ts'
import {
  buildNetworkScene,
  listUsedLinks,
  type NetworkScene,
  noteWidth,
} from '../../models/cluster/network-scene.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { getNodeMarker, type NetworkCursor, type NodeMarker } from '../../models/cluster/node-marker.ts'
import { formatSideName } from '../../models/cluster/partition-sides.ts'
import { presenceAt } from '../../models/cluster/propagation.ts'
import { getPairKey } from '../../models/cluster/route.ts'
import { isFullMesh } from '../../models/cluster/topology-shape.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import { renderHopChart } from './hop-chart.ts'
import { renderHopGroups } from './hop-groups.ts'
import { countLegendRows, type EdgeMarker, markerStyles, renderNetworkLegend } from './legend.ts'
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
  cursor: NetworkCursor,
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
  const markers = new Set<NodeMarker | EdgeMarker>(drawNodes(plotter, scene, network, flow, cursor, canvas))
  drawWalls(plotter, scene, { ...canvas, height })
  if (scene.walls.length > 0) markers.add('partition')
  const links = listLinkStates(network, flow, cursor, scene.links).filter((link) => isVisible(link, scene))
  for (const marker of drawLinks(plotter, scene, links, canvas.symbols)) markers.add(marker)
  const graph = plotter.render(canvas.paint)
  const legend = renderNetworkLegend(
    markers,
    canvas,
    legendRows,
    describeOmission(network, flow, links, cursor.at),
  )
  if (!isAnnotated) return [...graph, ...legend]
  if (flow.value && positions.size >= minChartNodes) {
    const left = Math.max(...[...positions].map(([node, { x }]) => x + `* ${node}`.length)) + chartGap
    const chart = renderHopChart(flow.value, cursor.at, {
      ...canvas,
      width: bounds.width - left,
      height: bounds.height,
    })
    for (const [row, line] of chart.entries()) graph[row] = padEnd(graph[row] ?? '', left) + line
  }
  const isSingleRow = nodeRows === 1 && positions.size > 1 && scene.wires.size === 0
  const hasSpace = canvas.height >= minAnnotatedHeight && canvas.width >= positions.size * annotationWidth
  if (!isSingleRow || !hasSpace) return [...graph, ...legend]
  const { above, below } = renderRowAnnotations(network, flow, positions, cursor, canvas)
  return [...above, ...graph, ...below, ...legend]
}

function isVisible({ role, marks }: LinkState, { drawsIdleLinks, walls }: NetworkScene): boolean {
  // A wall already shows which links are cut.
  return (
    drawsIdleLinks || role !== 'idle' || marks.some(({ kind }) => kind === 'unsent' || walls.length === 0)
  )
}

/** Returns the markers that the legend needs. */
function drawNodes(
  plotter: Plotter,
  { positions, labels }: NetworkScene,
  network: NetworkView,
  flow: ValueFlow,
  cursor: NetworkCursor,
  { symbols }: Canvas,
): NodeMarker[] {
  const gap = labels === 'tight' ? '' : ' '
  return [...positions].flatMap(([node, { x, y, labelSide }]) => {
    const marker = getNodeMarker(network, flow, node, cursor)
    const left = labelSide === 'left' ? x - node.length - 2 * gap.length : x + 1
    plotter.reserve({ x: left, y }, gap + node + gap)
    if (node === cursor.node) plotter.reserve({ x: left + gap.length, y }, node, 'selected')
    plotter.reserve({ x, y }, symbols.network[marker], markerStyles[marker].tone)
    const note = labels === 'noted' ? describeArrival(flow, node, cursor.at) : ''
    if (note.length <= noteWidth) plotter.write({ x, y: y + 1 }, note, 'quiet')
    // With no value selected, "not yet" would be meaningless in the legend.
    return flow.value === undefined && marker === 'pending' ? [] : marker
  })
}

/** When the node got the value, or else how many messages that carried it there were dropped. */
function describeArrival({ value, transmissions }: ValueFlow, node: string, at: number): string {
  if (value === undefined) return ''
  const presence = presenceAt(value, node, at)
  if (presence) return `at ${formatExactTime(presence.from)}`
  const drops = transmissions.filter(
    ({ to, endsAt, outcome }) => to === node && endsAt <= at && outcome !== 'arrives',
  )
  return drops.length > 0 ? `${drops.length} dropped` : ''
}

function drawWalls(plotter: Plotter, { walls }: NetworkScene, { height, symbols }: Canvas): void {
  if (walls.length > 0) plotter.write({ x: 0, y: 0 }, formatSideName(0), 'warn')
  for (const [index, x] of walls.entries()) {
    for (let y = 0; y < height; y++) plotter.reserve({ x, y }, symbols.network.partition, 'warn')
    plotter.write({ x: x + 3, y: 0 }, formatSideName(index + 1), 'warn')
  }
}

function describeOmission(
  { shape }: NetworkView,
  flow: ValueFlow,
  links: LinkState[],
  at: number,
): string | undefined {
  const drawn = new Set(links.map(getPairKey))
  const used = new Set(listUsedLinks(flow, at).map(getPairKey))
  const hidden = [...used].filter((key) => !drawn.has(key)).length
  if (hidden > 0) return `${hidden} of ${pluralize(used.size, 'used link')} not drawn`
  const size = shape.order.length
  const isComplete = isFullMesh(shape)
    ? drawn.size === (size * (size - 1)) / 2
    : shape.edges.every(([from, to]) => drawn.has(getPairKey({ from, to })))
  return isComplete ? undefined : 'unused links not drawn'
}
