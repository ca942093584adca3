import { findPartitionOnLink } from '../../../grading/checks/network/partitions.ts'
import type { Tone } from '../paint.ts'
import type { Canvas } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'
import { renderHopGroups } from './hop-groups.ts'
import { layoutNodes, type NodePosition } from './layout.ts'
import { type EdgeMarker, markerTones, renderNetworkLegend } from './legend.ts'
import {
  getNodeMarker,
  isOutsideTopology,
  isUnsent,
  type NetworkCursor,
  type NetworkView,
  type NodeMarker,
  type ValueFlow,
} from './network.ts'
import { Plotter, type Stroke } from './plotter.ts'
import type { ValueTransmission } from './transmissions.ts'

/**
 * The cluster at a moment in its real shape, with who knows the value and where it is on its way. Where it has too many
 * nodes for that, or too many messages go across it, the nodes stand by their distance from the value's origin.
 */
export function renderNetwork(
  network: NetworkView,
  spread: ValueFlow,
  shown: NetworkCursor,
  canvas: Canvas,
): string[] {
  const { shape } = network
  const room = { width: canvas.width, height: canvas.height - 1 }
  const places =
    shape.order.length <= mostInShape && !spread.isCluttered ? layoutNodes(shape, room) : undefined
  if (places === undefined) return renderHopGroups(network, spread, shown, canvas)
  const { symbols, paint } = canvas
  const lowest = Math.max(...[...places.values()].map(({ y }) => y)) + 1
  // Room for ways below the last row, from the beginning, so that nothing moves when they are drawn.
  const hasStrays = spread.transmissions.some((carriage) => isOutsideTopology(network, carriage))
  const height = Math.min(room.height, lowest + (hasStrays ? 1 : 0))
  const plotter = new Plotter(room.width, height, symbols)
  const seen = new Set<NodeMarker | EdgeMarker>(drawEdges(plotter, places, network, spread, shown, symbols))
  for (const [node, place] of places) {
    const look = getNodeMarker(network, spread, node, shown)
    // Where no value is followed, all that one sees of a node is that it is up.
    if (spread.value !== undefined || look !== 'waits') seen.add(look)
    const { x, y } = place
    const before = place.labelSide === 'left'
    plotter.write(
      { x: before ? x - node.length : x + 1, y },
      node,
      node === shown.node ? 'selected' : undefined,
    )
    plotter.write({ x, y }, symbols.network[look], markerTones[look])
  }
  return [...plotter.render(paint), renderNetworkLegend(seen, canvas)]
}

type Link = { from: string; to: string }

function drawEdges(
  plotter: Plotter,
  places: Map<string, NodePosition>,
  network: NetworkView,
  spread: ValueFlow,
  { at, focus }: NetworkCursor,
  { network: signs }: Symbols,
): Set<EdgeMarker> {
  const seen = new Set<EdgeMarker>()
  const taken = takenBy(places)
  const edge = ({ from, to }: Link, stroke: Stroke, tone: Tone) => {
    const [start, end] = [places.get(from), places.get(to)]
    if (start === undefined || end === undefined) return []
    const isBlocked = [...places.values()].some((other) => isBetween(other, start, end))
    const way = isBlocked
      ? plotter.drawDetour(start, end, stroke, tone)
      : plotter.drawLine(start, end, stroke, tone)
    return way.filter(({ x, y }) => !taken.has(`${x} ${y}`))
  }
  const mark = (spots: { x: number; y: number }[], share: number, kind: EdgeMarker, sign: string) => {
    const spot = spots[Math.min(spots.length - 1, Math.floor(share * spots.length))]
    if (spot === undefined) return
    plotter.write(spot, sign, markerTones[kind])
    seen.add(kind)
  }
  const links = network.shape.edges.map(([from, to]) => ({ from, to }))
  for (const link of links) edge(link, 'idle', 'quiet')
  const begun = spread.transmissions.filter(({ sentAt }) => sentAt <= at)
  const latest = [...new Map(begun.map((carriage) => [`${carriage.from} ${carriage.to}`, carriage])).values()]
  // What is drawn later covers the rest: short ways that share a row with longer ones, and the one in question.
  const rank = ({ from, to }: Link) =>
    from === focus?.from && to === focus.to ? 1 : -Math.abs(columnOf(from, places) - columnOf(to, places))
  latest.sort((one, two) => rank(one) - rank(two))
  const sent = (carriage: ValueTransmission, stroke: Stroke, tone: Tone) => {
    const spots = edge(carriage, stroke, tone)
    if (isOutsideTopology(network, carriage)) mark(spots, 0.5, 'stray', signs.stray)
    return spots
  }
  for (const carriage of latest)
    if (carriage.endsAt <= at && carriage.outcome === 'arrives') sent(carriage, 'used', 'accent')
  const both = links.flatMap(({ from, to }) => [
    { from, to },
    { from: to, to: from },
  ])
  const unsent = both.filter(({ from, to }) => isUnsent(spread, from, to, at))
  if (focus?.unsent === true) unsent.push(focus)
  for (const link of unsent) mark(edge(link, 'missing', 'bad'), 0.5, 'unsent', signs.unsent)
  for (const link of cutLinks(network, at)) mark(edge(link, 'idle', 'warn'), 0.5, 'cut', signs.cut)
  for (const carriage of latest) {
    if (carriage.endsAt > at) {
      const spots = sent(carriage, 'used', 'warn')
      const share = (at - carriage.sentAt) / (carriage.endsAt - carriage.sentAt)
      mark(spots, Number.isFinite(share) ? share : 0, 'flying', headOf(carriage, places, signs.arrowheads))
    } else if (carriage.outcome !== 'arrives') {
      // Once the partition has healed it is no longer what keeps the value from its way.
      const isCut =
        carriage.outcome === 'cut' &&
        findPartitionOnLink(network.partitions, carriage.from, carriage.to, at) !== undefined
      const kind = isCut ? 'cut' : 'lost'
      mark(sent(carriage, 'missing', markerTones[kind]), 0.7, kind, signs[kind])
    }
  }
  return seen
}

function columnOf(node: string, places: Map<string, NodePosition>): number {
  return places.get(node)?.x ?? 0
}

/** Whether a node's sign stands on the straight way from one to another. */
function isBetween(other: NodePosition, from: NodePosition, to: NodePosition): boolean {
  const [across, down] = [to.x - from.x, to.y - from.y]
  const [x, y] = [other.x - from.x, other.y - from.y]
  const along = (x * across + y * down) / (across ** 2 + down ** 2)
  const aside = Math.abs(x * down - y * across) / Math.max(Math.abs(across), Math.abs(down))
  return along > 0 && along < 1 && aside < 0.6
}

/** Links that a partition cuts now, as far as there is an edge to draw it on. */
function cutLinks({ shape, partitions }: NetworkView, at: number): Link[] {
  return shape.edges
    .map(([from, to]) => ({ from, to }))
    .filter(
      ({ from, to }) =>
        findPartitionOnLink(partitions, from, to, at) ?? findPartitionOnLink(partitions, to, from, at),
    )
}

function headOf(
  { from, to }: Link,
  places: Map<string, NodePosition>,
  heads: Symbols['network']['arrowheads'],
): string {
  const [start, end] = [places.get(from), places.get(to)]
  if (start === undefined || end === undefined) return ''
  const [across, down] = [end.x - start.x, end.y - start.y]
  if (Math.abs(across) >= Math.abs(down)) return across > 0 ? heads.right : heads.left
  return down > 0 ? heads.down : heads.up
}

/** Where signs and names stand: a mark put there would be covered. */
function takenBy(places: Map<string, NodePosition>): Set<string> {
  const taken = new Set<string>()
  for (const [node, { x, y, labelSide }] of places)
    for (let by = 0; by <= node.length; by++) taken.add(`${labelSide === 'left' ? x - by : x + by} ${y}`)
  return taken
}

/** From here on a picture of all edges is no longer read. */
const mostInShape = 39
