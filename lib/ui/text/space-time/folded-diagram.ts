import type { Trace } from '../../../simulator/trace/trace.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { pluralize, wrapIndented } from '../../format/text.ts'
import type { DiagramAnchor } from '../../models/playback/explanation.ts'
import { buildDiagramEvents, type DiagramEvent } from '../../models/playback/message-events.ts'
import { involvesClients, listParticipantColumns } from '../../models/playback/space-time-diagram.ts'
import { layoutGrid, renderEventRow, renderHeaderRow, timeWidth } from './diagram-row.ts'

export type SpaceTimeOptions = RenderOptions & {
  /** Events that stay visible when a long run is folded. */
  anchors?: DiagramAnchor[]
  maxEvents: number
}

/**
 * Draws a Lamport space-time diagram with time running downward. Each message is an arrow at the time it was
 * delivered or dropped.
 */
export function renderSpaceTime(trace: Trace, options: SpaceTimeOptions): string[] {
  const { paint, width, anchors = [] } = options
  const all = buildDiagramEvents(trace)
  const events = dropNoisyLogs(all, options)
  const parts = fold(events, options)
  const visibleEvents = parts.filter((part) => typeof part !== 'number')
  const failure = anchors.at(-1)
  const distance = ({ at }: DiagramEvent) => (failure ? Math.abs(at - failure.at) : 0)
  const priority = listParticipantColumns(visibleEvents.toSorted((a, b) => distance(a) - distance(b)))
  const grid = layoutGrid(trace.plan.nodes, involvesClients(visibleEvents), priority, width)
  const lines = [...renderTopology(trace.plan, width), renderHeaderRow(grid, options)]
  for (const part of parts) {
    if (typeof part === 'number') lines.push(paint('quiet', `${' '.repeat(timeWidth)}… ${part} more`))
    else lines.push(...renderEventRow(part, grid, options))
  }
  const { hiddenNodeCount } = grid
  if (hiddenNodeCount > 0)
    lines.push(
      paint('quiet', `${hiddenNodeCount === 1 ? 'One node is' : `${hiddenNodeCount} nodes are`} not shown.`),
    )
  if (events.length < all.length)
    lines.push(paint('quiet', `${pluralize(all.length - events.length, 'log line')} not shown.`))
  return lines
}

/** Drops log lines if the diagram overflows and they outnumber the other events, overall or in the visible rows. */
function dropNoisyLogs(events: DiagramEvent[], options: SpaceTimeOptions): DiagramEvent[] {
  if (events.length <= options.maxEvents) return events
  const isLog = ({ kind }: DiagramEvent) => kind === 'note'
  const isNoisy = (rows: DiagramEvent[]) => 2 * rows.filter(isLog).length > rows.length
  const visible = fold(events, options).filter((part) => typeof part !== 'number')
  return isNoisy(events) || isNoisy(visible) ? events.filter((event) => !isLog(event)) : events
}

/** An event, or a number of consecutive events that are folded away. */
type Part = DiagramEvent | number

/** Keeps the first event, the anchors, and as much context around them as `maxEvents` allows. */
function fold(events: DiagramEvent[], { maxEvents, anchors = [] }: SpaceTimeOptions): Part[] {
  if (events.length <= maxEvents) return events
  const centers = [0, ...anchors.map((anchor) => findAnchorIndex(anchor, events))]
  const kept = new Set(centers.slice(0, maxEvents))
  for (let radius = 1; kept.size < maxEvents; radius++) {
    for (const index of centers.flatMap((center) => [center + radius, center - radius]))
      if (kept.size < maxEvents && events[index] !== undefined) kept.add(index)
  }
  const parts: Part[] = []
  let next = 0
  for (const index of [...kept].sort((a, b) => a - b)) {
    // Folding a single event would save no space.
    if (index - next > 1) parts.push(index - next, ...events.slice(index, index + 1))
    else parts.push(...events.slice(next, index + 1))
    next = index + 1
  }
  return next === events.length ? parts : [...parts, events.length - next]
}

/** The first event at or after the anchor's time, preferring one on the anchor's link. */
function findAnchorIndex({ at, link }: DiagramAnchor, events: DiagramEvent[]): number {
  const first = events.findIndex((event) => event.at >= at)
  const onLink = events.findIndex(
    (event) => event.at >= at && event.from === link?.from && event.to === link?.to,
  )
  if (link !== undefined && onLink !== -1) return onLink
  return first === -1 ? events.length - 1 : first
}

function renderTopology({ nodes, topology }: Trace['plan'], width: number): string[] {
  if (topology === undefined || nodes.length === 1) return []
  const size = pluralize(nodes.length, 'node')
  const edges = Object.entries(topology).flatMap(([node, others]) =>
    // List each edge once, even if only one endpoint has it.
    others.flatMap((other) => (node < other || !topology[other]?.includes(node) ? [`${node}-${other}`] : [])),
  )
  const network = edges.length <= maxListedEdges ? edges.join(', ') : `${size}, ${edges.length} edges`
  return wrapIndented('Network: ', edges.length === 0 ? `${size}, no edges` : network, width)
}

const maxListedEdges = 12
