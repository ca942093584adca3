import { cutOn } from '../../check/network/partitions.ts'
import type { Tone } from '../paint.ts'
import type { Canvas } from '../pen.ts'
import type { Symbols } from '../symbols.ts'
import type { Carriage } from './carriages.ts'
import { cellsPicture } from './cells.ts'
import { type EdgeMark, legend, tones } from './legend.ts'
import { isStray, isUnsent, lookOf, type Network, type NodeLook, type Shown, type Spread } from './network.ts'
import { type Place, placesIn } from './places.ts'
import { Plotter, type Stroke } from './plotter.ts'

/**
 * The cluster at a moment in its real shape, with who knows the value and where it is on its way. Where it has too many
 * nodes for that, or too many messages go across it, the nodes stand by their distance from the value's origin.
 */
export function networkPicture(network: Network, spread: Spread, shown: Shown, canvas: Canvas): string[] {
  const { shape } = network
  const room = { width: canvas.width, height: canvas.height - 1 }
  const places = shape.order.length <= mostInShape && !spread.isTangled ? placesIn(shape, room) : undefined
  if (places === undefined) return cellsPicture(network, spread, shown, canvas)
  const { symbols, paint } = canvas
  const lowest = Math.max(...[...places.values()].map(({ y }) => y)) + 1
  // Room for ways below the last row, from the beginning, so that nothing moves when they are drawn.
  const hasStrays = spread.carriages.some((carriage) => isStray(network, carriage))
  const height = Math.min(room.height, lowest + (hasStrays ? 1 : 0))
  const plotter = new Plotter(room.width, height, symbols)
  const seen = new Set<NodeLook | EdgeMark>(drawEdges(plotter, places, network, spread, shown, symbols))
  for (const [node, place] of places) {
    const look = lookOf(network, spread, node, shown)
    // Where no value is followed, all that one sees of a node is that it is up.
    if (spread.value !== undefined || look !== 'waits') seen.add(look)
    const { x, y } = place
    const before = place.name === 'left'
    plotter.write(
      { x: before ? x - node.length : x + 1, y },
      node,
      node === shown.node ? 'selected' : undefined,
    )
    plotter.write({ x, y }, symbols.network[look], tones[look])
  }
  return [...plotter.lines(paint), legend(seen, canvas)]
}

type Link = { from: string; to: string }

function drawEdges(
  plotter: Plotter,
  places: Map<string, Place>,
  network: Network,
  spread: Spread,
  { at, focus }: Shown,
  { network: signs }: Symbols,
): Set<EdgeMark> {
  const seen = new Set<EdgeMark>()
  const taken = takenBy(places)
  const edge = ({ from, to }: Link, stroke: Stroke, tone: Tone) => {
    const [start, end] = [places.get(from), places.get(to)]
    if (start === undefined || end === undefined) return []
    const isBlocked = [...places.values()].some((other) => isBetween(other, start, end))
    const way = isBlocked ? plotter.detour(start, end, stroke, tone) : plotter.line(start, end, stroke, tone)
    return way.filter(({ x, y }) => !taken.has(`${x} ${y}`))
  }
  const mark = (spots: { x: number; y: number }[], share: number, kind: EdgeMark, sign: string) => {
    const spot = spots[Math.min(spots.length - 1, Math.floor(share * spots.length))]
    if (spot === undefined) return
    plotter.write(spot, sign, tones[kind])
    seen.add(kind)
  }
  const links = network.shape.edges.map(([from, to]) => ({ from, to }))
  for (const link of links) edge(link, 'idle', 'quiet')
  const begun = spread.carriages.filter(({ sentAt }) => sentAt <= at)
  const latest = [...new Map(begun.map((carriage) => [`${carriage.from} ${carriage.to}`, carriage])).values()]
  // What is drawn later covers the rest: short ways that share a row with longer ones, and the one in question.
  const rank = ({ from, to }: Link) =>
    from === focus?.from && to === focus.to ? 1 : -Math.abs(columnOf(from, places) - columnOf(to, places))
  latest.sort((one, two) => rank(one) - rank(two))
  const sent = (carriage: Carriage, stroke: Stroke, tone: Tone) => {
    const spots = edge(carriage, stroke, tone)
    if (isStray(network, carriage)) mark(spots, 0.5, 'stray', signs.stray)
    return spots
  }
  for (const carriage of latest)
    if (carriage.endsAt <= at && carriage.fate === 'arrives') sent(carriage, 'used', 'accent')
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
      mark(spots, Number.isFinite(share) ? share : 0, 'flying', headOf(carriage, places, signs.heads))
    } else if (carriage.fate !== 'arrives') {
      // Once the partition has healed it is no longer what keeps the value from its way.
      const isCut =
        carriage.fate === 'cut' && cutOn(network.cuts, carriage.from, carriage.to, at) !== undefined
      const kind = isCut ? 'cut' : 'lost'
      mark(sent(carriage, 'missing', tones[kind]), 0.7, kind, signs[kind])
    }
  }
  return seen
}

function columnOf(node: string, places: Map<string, Place>): number {
  return places.get(node)?.x ?? 0
}

/** Whether a node's sign stands on the straight way from one to another. */
function isBetween(other: Place, from: Place, to: Place): boolean {
  const [across, down] = [to.x - from.x, to.y - from.y]
  const [x, y] = [other.x - from.x, other.y - from.y]
  const along = (x * across + y * down) / (across ** 2 + down ** 2)
  const aside = Math.abs(x * down - y * across) / Math.max(Math.abs(across), Math.abs(down))
  return along > 0 && along < 1 && aside < 0.6
}

/** Links that a partition cuts now, as far as there is an edge to draw it on. */
function cutLinks({ shape, cuts }: Network, at: number): Link[] {
  return shape.edges
    .map(([from, to]) => ({ from, to }))
    .filter(({ from, to }) => cutOn(cuts, from, to, at) ?? cutOn(cuts, to, from, at))
}

function headOf({ from, to }: Link, places: Map<string, Place>, heads: Symbols['network']['heads']): string {
  const [start, end] = [places.get(from), places.get(to)]
  if (start === undefined || end === undefined) return ''
  const [across, down] = [end.x - start.x, end.y - start.y]
  if (Math.abs(across) >= Math.abs(down)) return across > 0 ? heads.right : heads.left
  return down > 0 ? heads.down : heads.up
}

/** Where signs and names stand: a mark put there would be covered. */
function takenBy(places: Map<string, Place>): Set<string> {
  const taken = new Set<string>()
  for (const [node, { x, y, name }] of places)
    for (let by = 0; by <= node.length; by++) taken.add(`${name === 'left' ? x - by : x + by} ${y}`)
  return taken
}

/** From here on a picture of all edges is no longer read. */
const mostInShape = 39
