import type { Trace } from '../../../simulator/trace/trace.ts'
import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import { sanitize, truncate } from '../text.ts'
import { buildDiagramEvents, byDistanceTo, type DiagramEvent } from './events.ts'
import {
  type DiagramGrid,
  formatExactTime,
  involvesClients,
  layoutGrid,
  listParticipantColumns,
  renderEventRow,
  renderHeaderRow,
  renderTimeCell,
  renderUnsentArrow,
} from './row.ts'

/** A run's diagram, read from its trace once, so that any part of it can be drawn at once. */
export type SpaceTimeDiagram = {
  nodes: string[]
  hasClients: boolean
  /** Ascending in time. */
  rows: DiagramRow[]
  /** Whose columns come first where not all have room: the same for every part, so that columns keep their places. */
  priorityColumns: string[]
}

/**
 * `messages` are the only ones to be drawn, and `node` is the one that must not be missing. `all` are the moments of the
 * trace, where they were read before.
 */
export type DiagramFilter = {
  messages?: ReadonlySet<number> | undefined
  node?: string | undefined
  allEvents?: DiagramEvent[]
}

/**
 * From when on (in simulated ms) a run is wrong, the name of the check that says so, whether that is only about a star,
 * and what was not sent, if so.
 */
export type FailureMarker = {
  at: number
  check: string
  isGold?: boolean
  unsent?: { from: string; to: string }
}

/** A line of it: a moment, or the mark below what makes the run wrong. */
export type DiagramRow =
  | { kind: 'moment'; at: number; event: DiagramEvent }
  | ({ kind: 'wrong' } & FailureMarker)

export function buildDiagram(
  trace: Trace,
  wrong: FailureMarker | undefined,
  choice: DiagramFilter = {},
): SpaceTimeDiagram {
  const { messages, node, allEvents = buildDiagramEvents(trace) } = choice
  const moments = messages === undefined ? allEvents : allEvents.filter((moment) => isAbout(moment, messages))
  const nearest = wrong === undefined ? moments : moments.toSorted(byDistanceTo(wrong.at))
  const chosen = node === undefined ? [] : [{ to: node }]
  const near: Pick<DiagramEvent, 'from' | 'to'>[] = [
    ...(wrong?.unsent ? [wrong.unsent] : []),
    ...chosen,
    ...nearest,
  ]
  const first = listParticipantColumns(near)
  const { nodes } = trace.plan
  return {
    // Of many nodes, those that have no part in what is drawn need no column.
    nodes:
      messages === undefined || nodes.length <= few ? nodes : nodes.filter((name) => first.includes(name)),
    ...{ hasClients: involvesClients(moments), rows: rowsOf(moments, wrong), priorityColumns: first },
  }
}

const few = 8

/** What happens to nodes and to the network is about every message; what a node logs is about none. */
function isAbout({ message, kind }: DiagramEvent, messages: ReadonlySet<number>): boolean {
  return message === undefined ? kind !== 'note' : messages.has(message)
}

function rowsOf(moments: DiagramEvent[], wrong: FailureMarker | undefined): DiagramRow[] {
  const rows: DiagramRow[] = moments.map((moment) => ({ kind: 'moment', at: moment.at, event: moment }))
  if (wrong === undefined) return rows
  const next = rows.findIndex(({ at }) => at > wrong.at)
  return rows.toSpliced(next === -1 ? rows.length : next, 0, { kind: 'wrong', ...wrong })
}

/** What has happened by a moment in simulated ms, that moment included. What is still to come has no row. */
export function rowsUntil({ rows }: SpaceTimeDiagram, until: number): DiagramRow[] {
  const next = rows.findIndex(({ at }) => at > until)
  return next === -1 ? rows : rows.slice(0, next)
}

export type DiagramViewport = RenderOptions & {
  /** The row to begin with, and how many lines to draw at the most. */
  first: number
  height: number
  /** What happened after this moment, in simulated ms, is marked as new. Without it nothing is. */
  since?: number
  /** What happens after this one is still to come. */
  now?: number
}

/** The part of a diagram that is in view, below the names of its columns. */
export function renderDiagramViewport(
  diagram: SpaceTimeDiagram,
  rows: DiagramRow[],
  options: DiagramViewport,
): string[] {
  const {
    first,
    height,
    width,
    symbols,
    since = Number.POSITIVE_INFINITY,
    now = Number.POSITIVE_INFINITY,
  } = options
  const shown = rows.slice(first, first + Math.max(0, height - 1))
  const grid = layoutGrid(diagram.nodes, diagram.hasClients, diagram.priorityColumns, width)
  const plain = { ...options, paint: (_: Tone, text: string) => text }
  const lines = shown.map((row) => {
    if (row.kind === 'wrong') return wrongLine(row, grid, options)
    if (row.at > now) return options.paint('quiet', renderEventRow(row.event, grid, plain))
    return renderEventRow(row.event, grid, options, row.at > since)
  })
  const absent = grid.hiddenNodeCount === 0 ? '' : options.paint('quiet', notShown(grid.hiddenNodeCount))
  const heading = truncate(renderHeaderRow(grid, options) + absent, width, symbols.ellipsis)
  return [heading, ...(rows.length === 0 ? [options.paint('quiet', nothingYet)] : lines)].slice(0, height)
}

function wrongLine(wrong: FailureMarker, grid: DiagramGrid, pen: RenderOptions): string {
  const { at, isGold = false, unsent } = wrong
  const { paint, symbols, width } = pen
  const missing = unsent === undefined ? '' : renderUnsentArrow(unsent, grid, symbols)
  const [sign, tone] = isGold ? [symbols.noStar, 'gold' as const] : [symbols.failed, 'bad' as const]
  const line = renderTimeCell(at, paint(tone, sign), pen) + paint(tone, missing + failedFrom(wrong))
  return truncate(line, width, symbols.ellipsis)
}

/** The same part for the ear: a sentence a row. */
export function describeDiagramViewport(
  rows: DiagramRow[],
  { first, height, since }: Omit<DiagramViewport, keyof RenderOptions>,
): string[] {
  if (rows.length === 0) return [nothingYet]
  return rows.slice(first, first + height).map((row) => {
    const when = `${since !== undefined && row.at > since ? 'Now, at' : 'At'} ${formatExactTime(row.at)}`
    if (row.kind === 'wrong') return `${when}: ${unsentText(row)}${failedFrom(row)}.`
    const { from, to, text } = row.event
    const who = from === undefined || to === undefined ? '' : `, ${from} to ${to}`
    return `${when}${who}: ${sanitize(text).replaceAll('\n', ' ')}.`
  })
}

const failedFrom = ({ check, isGold = false }: FailureMarker) =>
  `${isGold ? 'No gold' : 'FAILED'} from here on: ${sanitize(check)}`
const unsentText = ({ unsent }: FailureMarker) =>
  unsent === undefined ? '' : `${unsent.from} sends ${unsent.to} nothing. `
const notShown = (nodes: number) => `  ${nodes} not shown`
const nothingYet = 'No message has arrived yet.'
