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

/** Built once per trace, so that any viewport renders quickly. */
export type SpaceTimeDiagram = {
  nodes: string[]
  hasClients: boolean
  /** Sorted by time. */
  rows: DiagramRow[]
  /** The columns to keep when not all fit. Fixed for the whole run, so scrolling doesn't move them. */
  priorityColumns: string[]
}

/** `messages` restricts the diagram, `node` always gets a column, and `allEvents` avoids rereading the trace. */
export type DiagramFilter = {
  messages?: ReadonlySet<number> | undefined
  node?: string | undefined
  allEvents?: DiagramEvent[]
}

/** When a check starts failing. `unsent` is the link on which an expected message was never sent. */
export type FailureMarker = {
  at: number
  check: string
  isGold?: boolean
  unsent?: { from: string; to: string }
}

export type DiagramRow =
  | { kind: 'event'; at: number; event: DiagramEvent }
  | ({ kind: 'failure' } & FailureMarker)

export function buildDiagram(
  trace: Trace,
  failure: FailureMarker | undefined,
  filter: DiagramFilter = {},
): SpaceTimeDiagram {
  const { messages, node, allEvents = buildDiagramEvents(trace) } = filter
  const events =
    messages === undefined ? allEvents : allEvents.filter((event) => passesFilter(event, messages))
  const nearest = failure === undefined ? events : events.toSorted(byDistanceTo(failure.at))
  const selected = node === undefined ? [] : [{ to: node }]
  const byPriority: Pick<DiagramEvent, 'from' | 'to'>[] = [
    ...(failure?.unsent ? [failure.unsent] : []),
    ...selected,
    ...nearest,
  ]
  const priorityColumns = listParticipantColumns(byPriority)
  const { nodes } = trace.plan
  return {
    // In a large cluster, omit the nodes that aren't involved.
    nodes:
      messages === undefined || nodes.length <= smallClusterSize
        ? nodes
        : nodes.filter((name) => priorityColumns.includes(name)),
    hasClients: involvesClients(events),
    rows: buildRows(events, failure),
    priorityColumns,
  }
}

const smallClusterSize = 8

/** Node and network events always pass the filter. Log lines never do. */
function passesFilter({ message, kind }: DiagramEvent, messages: ReadonlySet<number>): boolean {
  return message === undefined ? kind !== 'note' : messages.has(message)
}

function buildRows(events: DiagramEvent[], failure: FailureMarker | undefined): DiagramRow[] {
  const rows: DiagramRow[] = events.map((event) => ({ kind: 'event', at: event.at, event }))
  if (failure === undefined) return rows
  const next = rows.findIndex(({ at }) => at > failure.at)
  return rows.toSpliced(next === -1 ? rows.length : next, 0, { kind: 'failure', ...failure })
}

/** `until` is inclusive. */
export function rowsUntil({ rows }: SpaceTimeDiagram, until: number): DiagramRow[] {
  const next = rows.findIndex(({ at }) => at > until)
  return next === -1 ? rows : rows.slice(0, next)
}

export type DiagramViewport = RenderOptions & {
  /** Index of the first visible row. */
  first: number
  height: number
  /** Events after this time are highlighted as new. */
  since?: number
  /** Events after this time are dimmed. */
  now?: number
}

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
    if (row.kind === 'failure') return renderFailureRow(row, grid, options)
    if (row.at > now) return options.paint('quiet', renderEventRow(row.event, grid, plain))
    return renderEventRow(row.event, grid, options, row.at > since)
  })
  const hiddenNote =
    grid.hiddenNodeCount === 0 ? '' : options.paint('quiet', `  ${grid.hiddenNodeCount} not shown`)
  const heading = truncate(renderHeaderRow(grid, options) + hiddenNote, width, symbols.ellipsis)
  return [heading, ...(rows.length === 0 ? [options.paint('quiet', emptyMessage)] : lines)].slice(0, height)
}

function renderFailureRow(failure: FailureMarker, grid: DiagramGrid, style: RenderOptions): string {
  const { at, isGold = false, unsent } = failure
  const { paint, symbols, width } = style
  const arrow = unsent === undefined ? '' : renderUnsentArrow(unsent, grid, symbols)
  const [glyph, tone] = isGold ? [symbols.noStar, 'gold' as const] : [symbols.failed, 'bad' as const]
  const line = renderTimeCell(at, paint(tone, glyph), style) + paint(tone, arrow + describeFailure(failure))
  return truncate(line, width, symbols.ellipsis)
}

/** The viewport as sentences, for screen readers. */
export function describeDiagramViewport(
  rows: DiagramRow[],
  { first, height, since }: Omit<DiagramViewport, keyof RenderOptions>,
): string[] {
  if (rows.length === 0) return [emptyMessage]
  return rows.slice(first, first + height).map((row) => {
    const when = `${since !== undefined && row.at > since ? 'Now, at' : 'At'} ${formatExactTime(row.at)}`
    if (row.kind === 'failure') return `${when}: ${describeUnsent(row)}${describeFailure(row)}.`
    const { from, to, text } = row.event
    const endpoints = from === undefined || to === undefined ? '' : `, ${from} to ${to}`
    return `${when}${endpoints}: ${sanitize(text).replaceAll('\n', ' ')}.`
  })
}

const describeFailure = ({ check, isGold = false }: FailureMarker) =>
  `${isGold ? 'No gold' : 'FAILED'} from here on: ${sanitize(check)}`
const describeUnsent = ({ unsent }: FailureMarker) =>
  unsent === undefined ? '' : `${unsent.from} sends ${unsent.to} nothing. `
const emptyMessage = 'No message has arrived yet.'
