import { countPrefix } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import { findPartitionOnLink } from '../../../grading/checks/partitions.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { listCutLinks } from '../../models/cluster/active-faults.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { layoutNodes, type NodePosition } from '../../models/cluster/node-layout.ts'
import { getNodeMarker, type NetworkCursor, type NodeMarker } from '../../models/cluster/node-marker.ts'
import { healthAt, presenceAt } from '../../models/cluster/propagation.ts'
import {
  getProgress,
  isOutsideTopology,
  isUnsent,
  maxExtraEdges,
  type ValueFlow,
  type ValueTransmission,
} from '../../models/cluster/value-flow.ts'
import { renderHopGroups } from './hop-groups.ts'
import { countLegendRows, type EdgeMarker, markerStyles, renderNetworkLegend } from './legend.ts'
import { Plotter, type Point, type Stroke } from './plotter.ts'

/**
 * Draws the topology at the cursor's time, with each node's state and the messages in flight. Falls back to
 * grouping nodes by hop count if the graph is too large or cluttered.
 */
export function renderNetwork(
  network: NetworkView,
  flow: ValueFlow,
  cursor: NetworkCursor,
  { isAnnotated = false, ...canvas }: Canvas & { isAnnotated?: boolean },
): string[] {
  const { shape } = network
  const legendRows = isAnnotated ? countLegendRows(canvas) : 1
  const padding = Array<string>(legendRows - 1).fill('')
  const bounds = { width: canvas.width, height: canvas.height - legendRows }
  // A live graph thins out its messages instead, because switching layouts would make it flicker.
  const isCluttered = flow.ignoresTopology && !network.isLive
  const positions =
    shape.order.length <= maxGraphNodes && !isCluttered ? layoutNodes(shape, bounds) : undefined
  if (positions === undefined)
    return renderHopGroups(network, flow, cursor, { ...canvas, height: bounds.height + 1 }).concat(padding)
  const { symbols, paint } = canvas
  const graphHeight = Math.max(...[...positions.values()].map(({ y }) => y)) + 1
  // Reserve a line for detours below the last row, so the layout doesn't shift when one appears.
  const hasStrays =
    network.isLive || [...flow.links.values()].some(([first]) => first && isOutsideTopology(network, first))
  const height = Math.min(bounds.height, graphHeight + (hasStrays ? 1 : 0))
  const plotter = new Plotter(bounds.width, height, symbols)
  const usedMarkers = new Set<NodeMarker | EdgeMarker>(
    drawEdges(plotter, positions, network, flow, cursor, symbols),
  )
  for (const [node, position] of positions) {
    const marker = getNodeMarker(network, flow, node, cursor)
    // With no value selected, "not yet" would be meaningless in the legend.
    if (flow.value !== undefined || marker !== 'pending') usedMarkers.add(marker)
    const { x, y } = position
    const isLabelLeft = position.labelSide === 'left'
    plotter.write(
      { x: isLabelLeft ? x - node.length - 1 : x + 2, y },
      node,
      node === cursor.node ? 'selected' : undefined,
    )
    plotter.write({ x: isLabelLeft ? x - 1 : x + 1, y }, ' ')
    plotter.write({ x, y }, symbols.network[marker], markerStyles[marker].tone)
  }
  const graph = plotter.render(paint)
  // A later edge can cover the marker of an earlier one.
  for (const marker of ['unsent', 'lost', 'partition', 'stray'] as const)
    if (!graph.some((line) => line.includes(symbols.network[marker]))) usedMarkers.delete(marker)
  const legend = renderNetworkLegend(usedMarkers, canvas, legendRows)
  const hasSpace = canvas.height >= minAnnotatedHeight && canvas.width >= positions.size * annotationWidth
  if (!isAnnotated || graphHeight > 1 || positions.size < 2 || !hasSpace) return [...graph, ...legend]
  const { above, below } = renderAnnotations(network, flow, positions, cursor, canvas)
  return [...above, ...graph, ...below, ...legend]
}

type Link = { from: string; to: string }

function drawEdges(
  plotter: Plotter,
  positions: Map<string, NodePosition>,
  network: NetworkView,
  flow: ValueFlow,
  { at, focus }: NetworkCursor,
  { network: glyphs, arrows }: Symbols,
): Set<EdgeMarker> {
  const usedMarkers = new Set<EdgeMarker>()
  const occupied = findOccupiedCells(positions)
  // Most chords of a circle are diagonal, and solid lines would look like a different kind of link.
  const drawStraight = network.shape.kind === 'circle' && positions.size > 2 ? 'drawDotted' : 'drawLine'
  const drawEdge = ({ from, to }: Link, stroke: Stroke, tone: Tone) => {
    const [start, end] = [positions.get(from), positions.get(to)]
    if (start === undefined || end === undefined) return []
    const isBlocked = [...positions.values()].some((other) => isBetween(other, start, end))
    const path = plotter[isBlocked ? 'drawDetour' : drawStraight](start, end, stroke, tone)
    return path.filter(({ x, y }) => !occupied.has(`${x} ${y}`))
  }
  const drawMarker = (points: Point[], fraction: number, kind: EdgeMarker, glyph: string) => {
    const point = points[Math.min(points.length - 1, Math.floor(fraction * points.length))]
    if (point === undefined) return
    plotter.write(point, glyph, markerStyles[kind].tone)
    usedMarkers.add(kind)
  }
  const links = listDrawnLinks(network)
  for (const link of links) drawEdge(link, 'idle', 'quiet')
  const latest = listDrawnTransmissions(flow, at)
  const columnOf = (node: string) => positions.get(node)?.x ?? 0
  // Draw short links over long ones, and the focused link on top.
  const zIndex = ({ from, to }: Link) =>
    from === focus?.from && to === focus.to ? 1 : -Math.abs(columnOf(from) - columnOf(to))
  latest.sort((a, b) => zIndex(a) - zIndex(b))
  const drawTransmission = (transmission: ValueTransmission, stroke: Stroke, tone: Tone) => {
    const points = drawEdge(transmission, stroke, tone)
    if (isOutsideTopology(network, transmission)) drawMarker(points, 0.5, 'stray', glyphs.stray)
    return points
  }
  for (const transmission of latest)
    if (transmission.endsAt <= at && transmission.outcome === 'arrives') {
      drawTransmission(transmission, 'used', 'good')
      usedMarkers.add('delivered')
    }
  const directedLinks = network.shape.edges.flatMap(([from, to]) => [
    { from, to },
    { from: to, to: from },
  ])
  const unsent = directedLinks.filter(({ from, to }) => !network.isLive && isUnsent(flow, from, to, at))
  // The link stays idle: a red or dashed line means that a message was sent and dropped.
  for (const link of unsent) drawMarker(drawEdge(link, 'idle', 'quiet'), 0.5, 'unsent', glyphs.unsent)
  const findPartition = (from: string, to: string) => findPartitionOnLink(network.partitions, from, to, at)
  const cuts = listCutLinks(network, at)
  // A large full mesh has no edges to mark, so a live graph adds the cut links if there are few.
  const drawsAllCuts = network.isLive && links.length === 0 && cuts.length <= maxExtraEdges
  const cutLinks = drawsAllCuts
    ? cuts
    : links.filter(({ from, to }) => findPartition(from, to) ?? findPartition(to, from))
  const cutPaths = cutLinks.map((link) => ({ ...link, points: drawEdge(link, 'idle', 'warn') }))
  const markCut = ({ from, to, points }: Link & { points: Point[] }) => {
    drawMarker(points, 0.5, 'partition', glyphs.partition)
    if (!network.isLive || (findPartition(from, to) && findPartition(to, from))) return
    const arrow = pickArrowhead(
      findPartition(from, to) ? { from, to } : { from: to, to: from },
      positions,
      arrows,
    )
    const middle = Math.floor(points.length / 2)
    if (arrow.length === 1 && middle > 0) drawMarker(points.slice(middle - 1), 0, 'partition', arrow)
  }
  cutPaths.forEach(markCut)
  for (const transmission of latest) {
    if (transmission.endsAt > at) {
      const points = drawTransmission(transmission, 'used', 'warn')
      const arrowhead = pickArrowhead(transmission, positions, glyphs.arrowheads)
      // Links share the cells next to a node, so a marker there could be read as being on another link.
      const fraction = 0.25 + getProgress(network.trace.plan, transmission, at) / 2
      drawMarker(points, fraction, 'inFlight', arrowhead)
    } else if (transmission.outcome !== 'arrives') {
      const isPartitioned =
        transmission.outcome === 'partition' && findPartition(transmission.from, transmission.to)
      // The cut link is already drawn, with its direction.
      const isOnCutLink = cutLinks.some(({ from, to }) =>
        [from, to].every((end) => end === transmission.from || end === transmission.to),
      )
      if (network.isLive && isPartitioned && isOnCutLink) continue
      const kind = isPartitioned ? 'partition' : 'lost'
      // Once the fault is over, the link works again, so only the marker shows the drop.
      const hasRecovered =
        (transmission.outcome === 'partition' && !isPartitioned) ||
        (transmission.outcome === 'crashed' && healthAt(network.propagation, transmission.to, at) === 'up')
      const points = hasRecovered
        ? drawTransmission(transmission, 'idle', 'quiet')
        : drawTransmission(transmission, 'missing', markerStyles[kind].tone)
      drawMarker(points, 0.7, kind, glyphs[kind])
    }
  }
  // Messages in the open direction would hide a cut that the user has just made.
  if (network.isLive) cutPaths.forEach(markCut)
  // The selected step's link goes last, so that no other one covers its marker.
  if (focus?.unsent) drawMarker(drawEdge(focus, 'idle', 'quiet'), 0.5, 'unsent', glyphs.unsent)
  return usedMarkers
}

/** Also draws a small full mesh that is in use, which would otherwise be blank until the selected value is sent. */
function listDrawnLinks({ shape: { edges, order }, index, isLive }: NetworkView): Link[] {
  const isSmallMesh = edges.length === 0 && (order.length * (order.length - 1)) / 2 <= maxExtraEdges
  if (!isSmallMesh || (!isLive && index.serverMessages.length === 0))
    return edges.map(([from, to]) => ({ from, to }))
  return order.flatMap((from, index) => order.slice(index + 1).map((to) => ({ from, to })))
}

/** The latest message on each link. If that's too many, only the newest of those in flight. */
function listDrawnTransmissions({ links, ignoresTopology }: ValueFlow, at: number): ValueTransmission[] {
  const latest = [...links.values()].flatMap(
    (sent) => sent[countPrefix(sent, ({ sentAt }) => sentAt <= at) - 1] ?? [],
  )
  if (!ignoresTopology) return latest
  return latest
    .filter(({ endsAt }) => endsAt > at)
    .sort((a, b) => a.sentAt - b.sentAt)
    .slice(-maxExtraEdges)
}

/** Whether `other` lies on the segment between `from` and `to`. */
function isBetween(other: NodePosition, from: NodePosition, to: NodePosition): boolean {
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const [x, y] = [other.x - from.x, other.y - from.y]
  const projection = (x * dx + y * dy) / (dx ** 2 + dy ** 2)
  const distance = Math.abs(x * dy - y * dx) / Math.max(Math.abs(dx), Math.abs(dy))
  return projection > 0 && projection < 1 && distance < 0.6
}

function pickArrowhead(
  { from, to }: Link,
  positions: Map<string, NodePosition>,
  heads: Symbols['network']['arrowheads'],
): string {
  const [start, end] = [positions.get(from), positions.get(to)]
  if (start === undefined || end === undefined) return ''
  const [dx, dy] = [end.x - start.x, end.y - start.y]
  if (Math.abs(dx) >= Math.abs(dy)) return dx > 0 ? heads.right : heads.left
  return dy > 0 ? heads.down : heads.up
}

/** Cells covered by a node's glyph or label. */
function findOccupiedCells(positions: Map<string, NodePosition>): Set<string> {
  const occupied = new Set<string>()
  for (const [node, { x, y, labelSide }] of positions)
    for (let offset = 0; offset <= node.length + 1; offset++)
      occupied.add(`${labelSide === 'left' ? x - offset : x + offset} ${y}`)
  return occupied
}

const minAnnotatedHeight = 7
const annotationWidth = 19
const maxGraphNodes = 39

/** Labels a single row of nodes: two lines about its links to go above it, and two about its nodes to go below. */
function renderAnnotations(
  network: NetworkView,
  flow: ValueFlow,
  positions: Map<string, NodePosition>,
  cursor: NetworkCursor,
  { width, symbols, paint }: Canvas,
): { above: string[]; below: string[] } {
  const plotter = new Plotter(width, 4, symbols)
  const nodes = [...positions]
  const right = Math.max(...nodes.map(([node, { x }]) => x + `* ${node}`.length))
  const writeCentered = (center: number, y: number, text: string, tone?: Tone) => {
    const x = Math.max(0, Math.min(right - text.length, Math.round(center - text.length / 2)))
    plotter.write({ x, y }, text, tone)
  }
  for (const [index, [node, { x }]] of nodes.entries()) {
    if (flow.value) {
      const { label, tone } = markerStyles[getNodeMarker(network, flow, node, cursor)]
      const presence = presenceAt(flow.value, node, cursor.at)
      writeCentered(x + 2, 2, label, tone)
      if (presence) writeCentered(x + 2, 3, `at ${formatExactTime(presence.from)}`)
    }
    const next = nodes[index + 1]
    if (next === undefined) continue
    const [neighbor, position] = next
    const center = (x + position.x) / 2 + 2
    const partition = network.partitions.findLast(
      (interval) =>
        interval.from <= cursor.at &&
        (findPartitionOnLink([interval], node, neighbor, interval.from) ??
          findPartitionOnLink([interval], neighbor, node, interval.from)),
    )
    if (partition === undefined) continue
    const start = formatExactTime(partition.from)
    const isHealed = partition.to <= cursor.at
    writeCentered(center, 0, isHealed ? 'partition healed' : 'partitioned', isHealed ? 'good' : 'warn')
    writeCentered(center, 1, isHealed ? `at ${formatExactTime(partition.to)}` : `since ${start}`)
  }
  const lines = plotter.render(paint)
  return { above: lines.slice(0, 2), below: lines.slice(2) }
}
