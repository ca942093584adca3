import type { Trace } from '../../../simulator/trace/trace.ts'
import { paintPlain } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import { sanitize, truncate } from '../text.ts'
import { buildDiagramEvents, type DiagramEvent } from './events.ts'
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
  const involved = [node, ...listParticipantColumns([failure?.unsent ?? {}, ...events])]
  const { nodes } = trace.plan
  return {
    // In a large cluster, omit the nodes that aren't involved.
    nodes:
      messages === undefined || nodes.length <= smallClusterSize
        ? nodes
        : nodes.filter((name) => involved.includes(name)),
    hasClients: involvesClients(events),
    rows: buildRows(events, failure),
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
  const { first, height, width, since = Number.POSITIVE_INFINITY, now = Number.POSITIVE_INFINITY } = options
  const visibleRows = rows.slice(first, first + Math.max(0, height - 1))
  const lifelines = layoutGrid(diagram.nodes, diagram.hasClients, [], width)
  // With only some of the lifelines, most rows would have no arrow.
  const grid = lifelines.hiddenNodeCount === 0 ? lifelines : { ...lifelines, columns: [] }
  const plain = { ...options, paint: paintPlain }
  const lines = visibleRows.map((row) => {
    if (row.kind === 'failure') return renderFailureRow(row, grid, options)
    if (row.at > now) return options.paint('quiet', renderEventRow(row.event, grid, plain))
    return renderEventRow(row.event, grid, options, row.at > since)
  })
  const heading = truncate(renderHeaderRow(grid, options), width, options.symbols.ellipsis)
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
