import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import { type LinkMark, type LinkRole, type LinkState, linkRoles } from '../../models/cluster/link-state.ts'
import type { NetworkScene } from '../../models/cluster/network-scene.ts'
import type { GridPoint } from '../../models/cluster/node-layout.ts'
import { getPairKey } from '../../models/cluster/route.ts'
import { type EdgeMarker, markerStyles } from './legend.ts'
import type { Plotter, Stroke } from './plotter.ts'

const roleStyles: Record<LinkRole, { stroke: Stroke; tone: Tone; marker?: EdgeMarker }> = {
  idle: { stroke: 'idle', tone: 'quiet', marker: 'idle' },
  carried: { stroke: 'used', tone: 'quiet', marker: 'carried' },
  broken: { stroke: 'missing', tone: 'bad' },
  sending: { stroke: 'used', tone: 'warn' },
  delivered: { stroke: 'used', tone: 'accent', marker: 'delivered' },
  path: { stroke: 'heavy', tone: 'strong', marker: 'path' },
}

/** Draws the links around the cells that the plotter has reserved, and returns a marker for each thing drawn. */
export function drawLinks(
  plotter: Plotter,
  scene: NetworkScene,
  links: LinkState[],
  symbols: Symbols,
): EdgeMarker[] {
  const used: EdgeMarker[] = []
  // Straight lines between all the nodes of two sides would be a tangle, so dropped messages end at the wall.
  const endsAtWall = ({ role, marks }: LinkState) =>
    scene.walls.length > 0 &&
    scene.wires.size === 0 &&
    role === 'broken' &&
    marks.some(({ kind }) => kind === 'partition') &&
    !marks.some(({ kind }) => kind === 'unsent' || kind === 'notResent')
  for (const { kind, from } of links.filter(endsAtWall).flatMap(({ marks }) => marks)) {
    if (kind !== 'lost') continue
    drawDropAtWall(plotter, scene, from, symbols)
    used.push(kind)
  }
  const drawn = links
    .filter((link) => !endsAtWall(link))
    .toSorted((a, b) => linkRoles.indexOf(a.role) - linkRoles.indexOf(b.role))
    .map((link) => ({ link, ...drawStroke(plotter, scene, link) }))
  for (const { link, cells, start, end } of drawn.toReversed()) {
    const { marker, tone } = roleStyles[link.role]
    if (marker && (marker !== 'carried' || link.marks.length === 0)) used.push(marker)
    const open = cells.filter((cell) => plotter.isFree(cell))
    for (const mark of link.marks) {
      const crossesWall = scene.walls.some(
        (x) => Math.min(start.x, end.x) < x && x < Math.max(start.x, end.x),
      )
      if (mark.kind === 'partition' && crossesWall) continue
      const isForward = mark.from === link.from
      const cell = findFreeCell(plotter, isForward ? open : open.toReversed(), mark.position)
      if (cell === undefined) break
      const glyph = getGlyph(mark, isForward ? getHeading(start, end) : getHeading(end, start), symbols)
      if (mark.kind === 'arrival') {
        plotter.reserve(cell, glyph, tone)
        continue
      }
      const kind = mark.kind === 'oneWay' ? 'partition' : mark.kind
      plotter.reserve(cell, glyph, markerStyles[kind].tone)
      used.push(kind)
    }
  }
  return used
}

function drawDropAtWall(
  plotter: Plotter,
  { positions, walls: [wall = 0] }: NetworkScene,
  sender: string,
  { network }: Symbols,
): void {
  const start = positions.get(sender)
  const last = start && plotter.drawLine(start, { x: wall, y: start.y }, 'missing', 'bad').at(-1)
  if (last) plotter.reserve(last, network.lost, 'bad')
}

/** Returns the part of the link that can hold marks. */
function drawStroke(plotter: Plotter, { positions, wires }: NetworkScene, link: LinkState) {
  const { stroke, tone } = roleStyles[link.role]
  const wire = wires.get(getPairKey(link))
  const corner = { x: 0, y: 0 }
  const [start = corner, end = corner] = wire?.slice(-2) ?? [positions.get(link.from), positions.get(link.to)]
  if (wire) return { start, end, cells: plotter.drawWire(wire, stroke, tone) }
  const isBlocked = [...positions.values()].some((other) => isBetween(other, start, end))
  return { start, end, cells: plotter[isBlocked ? 'drawDetour' : 'drawLine'](start, end, stroke, tone) }
}

/** The first free cell from `position` (0 to 1) on, or else the last one before it. */
function findFreeCell(plotter: Plotter, cells: GridPoint[], position: number): GridPoint | undefined {
  const isFree = (cell: GridPoint) => plotter.isFree(cell)
  return cells.slice(Math.floor(position * cells.length)).find(isFree) ?? cells.findLast(isFree)
}

type Heading = keyof Symbols['arrows']

function getHeading(start: GridPoint, end: GridPoint): Heading {
  const [dx, dy] = [end.x - start.x, end.y - start.y]
  // A cell is about twice as tall as it is wide.
  if (Math.abs(dx) >= 2 * Math.abs(dy)) return dx > 0 ? 'right' : 'left'
  return dy > 0 ? 'down' : 'up'
}

function getGlyph({ kind }: LinkMark, heading: Heading, { network, arrows, failed }: Symbols): string {
  switch (kind) {
    case 'arrival':
      return network.arrivals[heading]
    case 'inFlight':
      return network.arrowheads[heading]
    case 'oneWay':
      // Screen-reader mode spells arrows out.
      return arrows[heading].length === 1 ? arrows[heading] : network.partition
    case 'invalid':
      return failed
    case 'notResent':
      return network.unsent
    case 'unsent':
    case 'partition':
    case 'lost':
    case 'stray':
    case 'duplicate':
      return network[kind]
  }
}

/** Whether `other` lies on the segment between `from` and `to`. */
function isBetween(other: GridPoint, from: GridPoint, to: GridPoint): boolean {
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const [x, y] = [other.x - from.x, other.y - from.y]
  const projection = (x * dx + y * dy) / (dx ** 2 + dy ** 2)
  const distance = Math.abs(x * dy - y * dx) / Math.max(Math.abs(dx), Math.abs(dy))
  return projection > 0 && projection < 1 && distance < 0.6
}
