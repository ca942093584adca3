import type { Canvas } from '../../format/render-options.ts'
import { measureWidth, padEnd, pluralize } from '../../format/text.ts'
import { type LinkState, listLinkStates } from '../../models/cluster/link-state.ts'
import {
  buildNetworkScene,
  latencyWidth,
  listUsedLinks,
  type NetworkScene,
} from '../../models/cluster/network-scene.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { formatSideName } from '../../models/cluster/partition-sides.ts'
import type { PropagatedValue } from '../../models/cluster/propagation.ts'
import { getPairKey } from '../../models/cluster/route.ts'
import { isFullMesh } from '../../models/cluster/topology-shape.ts'
import { countInFlight, type ValueFlow } from '../../models/cluster/value-flow.ts'
import { judgeNodes, type PictureCursor } from '../../models/network/node-status.ts'
import { renderBoxDiagram } from './box-diagram.ts'
import { renderHopChart } from './hop-chart.ts'
import { renderHopGroups } from './hop-groups.ts'
import { countLegendRows, listExplainedStatuses, renderNetworkLegend } from './legend.ts'
import { drawLinks } from './links.ts'
import { drawNodes, drawNotesInGaps } from './nodes.ts'
import { Plotter } from './plotter.ts'

const minCompactHeight = 7
const minChartNodes = 9
const chartGap = 5
const maxNamedEdges = 3

/** `span` is the columns to center. It ignores notes, so that the picture doesn't move when one appears. */
export type NetworkPicture = { graph: string[]; legend: string[]; span: [left: number, right: number] }

/** `historyRows` is how many lines a small cluster should leave for a link's history, if one follows the picture. */
type PictureOptions = Canvas & { isAnnotated?: boolean; historyRows?: number }

/**
 * Draws the nodes, and the route of the selected value by the cursor's time. Falls back to groups of nodes without
 * links if that doesn't fit. The legend also says what the picture omits.
 */
export function renderNetwork(
  network: NetworkView,
  flow: ValueFlow,
  cursor: PictureCursor,
  { isAnnotated = false, historyRows = 0, ...canvas }: PictureOptions,
): NetworkPicture {
  const boxes = isAnnotated && renderBoxDiagram(network, flow, cursor, canvas, historyRows > 0)
  if (boxes) return { graph: boxes.graph, legend: boxes.legend, span: [0, boxes.width] }
  const legendRows = isAnnotated ? countLegendRows(network, cursor.at, canvas) : 1
  const bounds = { width: canvas.width, height: canvas.height - legendRows }
  const isSmall = network.propagation.nodes.length < minChartNodes
  const compactHeight = Math.min(bounds.height, Math.max(minCompactHeight, bounds.height - historyRows))
  const compact = isSmall
    ? buildNetworkScene(network, flow, cursor, { ...bounds, height: compactHeight })
    : undefined
  const scene = compact ?? buildNetworkScene(network, flow, cursor, bounds)
  if (scene === undefined) {
    const lines = renderHopGroups(network, flow, cursor, canvas, legendRows)
    const graph = lines.slice(0, -legendRows)
    return { graph, legend: lines.slice(-legendRows), span: [0, Math.max(0, ...graph.map(measureWidth))] }
  }
  const { positions } = scene
  const nodeRows = Math.max(...[...positions.values()].map(({ y }) => y)) + 1
  // The extra line is for notes and detours. It's always there, so the layout doesn't shift when one appears.
  const height = Math.min(bounds.height, nodeRows + 1)
  const plotter = new Plotter(bounds.width, height, canvas.symbols)
  const statuses = judgeNodes(network, flow, cursor)
  drawNodes(plotter, scene, statuses, cursor.node, canvas.symbols)
  drawWalls(plotter, scene, { ...canvas, height })
  const links = listLinkStates(network, flow, cursor, scene.links).filter((link) => isVisible(link, scene))
  const markers = drawLinks(plotter, scene, links, canvas.symbols)
  if (scene.walls.length > 0) markers.push('partition')
  if (scene.isTimed) markers.push('latency')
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
  const span = measureSpan(scene)
  if (!isAnnotated) return { graph: plotter.render(canvas.paint), legend, span }
  const hasNotes = scene.labels === 'noted' || scene.isTimed
  const isLate = [...statuses.values()].some(({ mark }) => mark === 'late')
  if (!hasNotes && (isSmall || isLate)) drawNotesInGaps(plotter, scene, statuses, canvas.symbols)
  const picture = { graph: plotter.render(canvas.paint), legend, span }
  return flow.value && !isSmall
    ? addHopChart(picture, flow.value, cursor.at, { ...canvas, ...bounds })
    : picture
}

function measureSpan({ positions, isTimed }: NetworkScene): NetworkPicture['span'] {
  const columns = [...positions].flatMap(([node, { x, labelSide }]) => {
    const width = `* ${node}`.length + (isTimed ? latencyWidth : 0)
    return labelSide === 'left' ? [x + 1 - width, x] : [x, x + width]
  })
  return [Math.min(...columns), Math.max(...columns)]
}

/** Returns the same picture if there's no room to its right. */
function addHopChart(
  picture: NetworkPicture,
  value: PropagatedValue,
  at: number,
  canvas: Canvas,
): NetworkPicture {
  const left = Math.max(picture.span[1] + chartGap, ...picture.graph.map(measureWidth))
  const chart = renderHopChart(value, at, { ...canvas, width: canvas.width - left })
  if (chart.length === 0) return picture
  const graph = [...picture.graph]
  for (const [row, line] of chart.entries()) graph[row] = padEnd(graph[row] ?? '', left) + line
  return { ...picture, graph, span: [picture.span[0], Math.max(...graph.map(measureWidth))] }
}

function isVisible({ role, marks }: LinkState, { drawsIdleLinks, walls }: NetworkScene): boolean {
  // A wall already shows which links are cut.
  return (
    drawsIdleLinks || role !== 'idle' || marks.some(({ kind }) => kind === 'unsent' || walls.length === 0)
  )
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
  const undrawn = shape.edges.filter(([from, to]) => !drawn.has(getPairKey({ from, to })))
  const count = isFullMesh(shape) ? (size * (size - 1)) / 2 - drawn.size : undrawn.length
  if (count === 0) return undefined
  if (!shape.reportedBy)
    return pluralize(
      count,
      flow.value || links.some(({ role }) => role === 'idle') ? 'other link' : 'unused link',
    )
  return count <= maxNamedEdges ? undrawn.map((edge) => edge.join('-')).join(', ') : pluralize(count, 'edge')
}
