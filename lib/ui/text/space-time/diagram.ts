import type { Trace } from '../../../simulator/trace/trace.ts'
import type { RenderOptions } from '../render-options.ts'
import { pluralize, wrapIndented } from '../text.ts'
import { buildDiagramEvents, byDistanceTo, type DiagramEvent } from './events.ts'
import {
  involvesClients,
  layoutGrid,
  listParticipantColumns,
  renderEventRow,
  renderHeaderRow,
  timeWidth,
} from './row.ts'

export type SpaceTimeOptions = RenderOptions & {
  /** What matters: where lines are left out, these stay. */
  anchors?: DiagramAnchor[]
  /** How many moments to show at the most. */
  maxEvents: number
}

/** A moment in simulated milliseconds, and from whom to whom something went then, if that is what it is about. */
export type DiagramAnchor = { at: number; link?: { from: string; to: string } | undefined }

/**
 * A run as a picture: participants side by side, time downward, an arrow for every message at its arrival or loss
 * (Lamport's space-time diagram, turned by a quarter). Long runs are folded, and what was left out is said.
 */
export function renderSpaceTime(trace: Trace, options: SpaceTimeOptions): string[] {
  const { paint, width, anchors = [] } = options
  const all = buildDiagramEvents(trace)
  const moments = withoutChatter(all, options.maxEvents)
  const parts = fold(moments, options)
  const shown = parts.flatMap((part) => (part.kind === 'shown' ? part.moments : []))
  const wrong = anchors.at(-1)
  const near = wrong === undefined ? shown : shown.toSorted(byDistanceTo(wrong.at))
  const grid = layoutGrid(trace.plan.nodes, involvesClients(shown), listParticipantColumns(near), width)
  const lines = [...networkLines(trace.plan, width), renderHeaderRow(grid, options)]
  for (const part of parts) {
    if (part.kind === 'folded') lines.push(paint('quiet', leftOut(part.count)))
    else for (const moment of part.moments) lines.push(renderEventRow(moment, grid, options))
  }
  if (grid.hiddenNodeCount > 0) lines.push(paint('quiet', hasNoRoom(grid.hiddenNodeCount)))
  if (moments.length < all.length) lines.push(paint('quiet', noLog(all.length - moments.length)))
  return lines
}

/** Where there is more log than anything else, and no room for all of it, it would hide what happened. */
function withoutChatter(moments: DiagramEvent[], most: number): DiagramEvent[] {
  const others = moments.filter(({ kind }) => kind !== 'note')
  return moments.length > most && moments.length > 2 * others.length ? others : moments
}

type Part = { kind: 'shown'; moments: DiagramEvent[] } | { kind: 'folded'; count: number }

/** All of it where it fits; else the beginning and the landmarks, with as much around each as there is room for. */
function fold(moments: DiagramEvent[], { maxEvents, anchors: landmarks = [] }: SpaceTimeOptions): Part[] {
  if (moments.length <= maxEvents) return [{ kind: 'shown', moments }]
  const anchors = [0, ...landmarks.map((landmark) => placeOf(landmark, moments))]
  const kept = new Set(anchors.slice(0, maxEvents))
  for (let reach = 1; kept.size < maxEvents; reach++) {
    for (const place of anchors.flatMap((anchor) => [anchor + reach, anchor - reach]))
      if (kept.size < maxEvents && moments[place] !== undefined) kept.add(place)
  }
  const parts: Part[] = []
  let next = 0
  for (const place of [...kept].sort((a, b) => a - b)) {
    const last = parts.at(-1)
    // To say that one was left out takes as much room as to show it.
    const missing = place - next
    const shown = moments.slice(missing === 1 ? next : place, place + 1)
    if (missing > 1) parts.push({ kind: 'folded', count: missing })
    if (last?.kind === 'shown' && missing <= 1) last.moments.push(...shown)
    else parts.push({ kind: 'shown', moments: shown })
    next = place + 1
  }
  return next === moments.length ? parts : [...parts, { kind: 'folded', count: moments.length - next }]
}

/** The first message from then on that went the landmark's way, or whatever happened first. */
function placeOf({ at, link }: DiagramAnchor, moments: DiagramEvent[]): number {
  const first = moments.findIndex((moment) => moment.at >= at)
  const went = moments.findIndex(
    (moment) => moment.at >= at && moment.from === link?.from && moment.to === link?.to,
  )
  if (link !== undefined && went !== -1) return went
  return first === -1 ? moments.length - 1 : first
}

/** Who has whom for a neighbour, edge by edge where there are few. */
function networkLines({ nodes, topology }: Trace['plan'], width: number): string[] {
  if (topology === undefined || nodes.length === 1) return []
  const size = pluralize(nodes.length, 'node')
  const edges = Object.entries(topology).flatMap(([node, others]) =>
    // An edge is said once, even where only one of its ends knows of it.
    others.flatMap((other) => (node < other || !topology[other]?.includes(node) ? [`${node}-${other}`] : [])),
  )
  const network = edges.length <= mostEdges ? edges.join(', ') : `${size}, ${edges.length} edges`
  return wrapIndented('Network: ', edges.length === 0 ? `${size}, nobody has a neighbour` : network, width)
}

const mostEdges = 12

function leftOut(count: number): string {
  return `${' '.repeat(timeWidth)}… ${count} more`
}

function noLog(lines: number): string {
  return `${pluralize(lines, 'line')} that nodes logged are not shown.`
}

function hasNoRoom(absent: number): string {
  return absent === 1 ? 'One node is not shown.' : `${absent} nodes are not shown.`
}
