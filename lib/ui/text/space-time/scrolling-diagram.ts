import { formatExactTime } from '../../../common/format.ts'
import { paintPlain } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { sanitize, truncate } from '../../format/text.ts'
import type { DiagramRow, FailureMarker, SpaceTimeDiagram } from '../../models/playback/space-time-diagram.ts'
import {
  type DiagramGrid,
  type DiagramRowStyle,
  layoutGrid,
  renderEventRow,
  renderHeaderRow,
  renderRow,
  renderUnsentMarker,
} from './diagram-row.ts'

export function renderDiagramHeader(diagram: SpaceTimeDiagram, style: RenderOptions): string {
  const header = renderHeaderRow(layoutViewportGrid(diagram, style.width), style)
  return truncate(header, style.width, style.symbols.ellipsis)
}

/** Events after `since` are highlighted as new, and events after `now` are dimmed. `selected` is a row's index. */
type PlaybackStyle = DiagramRowStyle & { since?: number; now?: number; selected?: number | undefined }

/** A run can have tens of thousands of rows, so only this many on each side of the cursor are wrapped. */
const wrapRadius = 30

/** The diagram without its header, as lines for a scroll view. Distant rows are rendered on demand. */
export function layoutDiagramLines(diagram: SpaceTimeDiagram, style: PlaybackStyle) {
  const { rows } = diagram
  const grid = layoutViewportGrid(diagram, style.width)
  const cursor = style.selected ?? rows.findLastIndex(({ at }) => at <= (style.now ?? Infinity))
  // In a long diagram, wrapped bodies would bury the arrows, so only the rows at the clock wrap.
  const shouldWrap = (row: DiagramRow) => rows.length <= wrapRadius || row.at === rows[cursor]?.at
  const render = (start: number, end: number, canWrap = false) =>
    rows.slice(start, end).map((row, offset) => {
      const wraps = canWrap && shouldWrap(row)
      return renderDiagramRow(row, start + offset === style.selected, grid, { ...style, wraps })
    })
  const wrapStart = Math.max(0, cursor - wrapRadius)
  const wrappedRows = render(wrapStart, cursor + wrapRadius, true)
  const wrappedLines = rows.length === 0 ? [emptyMessage] : wrappedRows.flat()
  const extraLines = wrappedLines.length - wrappedRows.length
  return {
    length: rows.length + extraLines,
    cursorLine: wrapStart + wrappedRows.slice(0, Math.max(0, cursor - wrapStart)).flat().length,
    slice: (start: number, end: number) =>
      Array.from({ length: end - start }, (_, offset) => {
        const line = start + offset
        const row = line < wrapStart ? line : line - extraLines
        return wrappedLines[line - wrapStart] ?? render(row, row + 1)
      }).flat(2),
  }
}

function layoutViewportGrid({ nodes, hasClients }: SpaceTimeDiagram, width: number): DiagramGrid {
  const grid = layoutGrid(nodes, hasClients, [], width)
  // With only some of the lifelines, most rows would have no arrow.
  return grid.hiddenNodeCount === 0 ? grid : { ...grid, columns: [] }
}

function renderDiagramRow(
  row: DiagramRow,
  isCursor: boolean,
  grid: DiagramGrid,
  style: PlaybackStyle,
): string[] {
  const { paint, symbols, since = Infinity, now = Infinity } = style
  if (row.kind === 'failure') return renderFailureRow(row, grid, style)
  if (row.kind === 'unsent') {
    const arrow = renderUnsentMarker(row.from, grid, symbols)
    return renderRow({ at: row.at, glyph: '', arrow, text: describeUnsent(row), tone: 'bad' }, grid, style)
  }
  if (row.at > now)
    return renderEventRow(row.event, grid, { ...style, paint: paintPlain }).map((line) =>
      paint('quiet', line),
    )
  if (row.at <= since && !isCursor) return renderEventRow(row.event, grid, style)
  return renderEventRow(row.event, grid, style, isCursor ? paint('title', symbols.pointer) : ' ')
}

function renderFailureRow(failure: FailureMarker, grid: DiagramGrid, style: DiagramRowStyle): string[] {
  const { at, isStar = false } = failure
  const { paint, symbols } = style
  const [glyph, tone] = isStar ? [symbols.noStar, 'warn' as const] : [symbols.failed, 'bad' as const]
  return renderRow(
    { at, glyph: paint(tone, glyph), arrow: '', text: describeFailure(failure), tone },
    grid,
    style,
  )
}

/** The rows as sentences, for screen readers. */
export function describeDiagramRows(rows: DiagramRow[], since = Infinity): string[] {
  if (rows.length === 0) return [emptyMessage]
  return rows.map((row) => {
    const when = `${row.at > since ? 'Now, at' : 'At'} ${formatExactTime(row.at)}`
    if (row.kind === 'failure') return `${when}: ${describeFailure(row)}.`
    if (row.kind === 'unsent') return `${when}: ${describeUnsent(row)}.`
    const { from, to, text } = row.event
    const endpoints = from === undefined || to === undefined ? '' : `, ${from} to ${to}`
    return `${when}${endpoints}: ${sanitize(text).replaceAll('\n', ' ')}.`
  })
}

const describeFailure = ({ check, isStar = false }: FailureMarker) =>
  `${isStar ? 'No star' : 'FAILED'}: ${sanitize(check)}`
const describeUnsent = ({ from, to }: { from: string; to: string }) =>
  `missing: the message ${to} needed from ${from}`
const emptyMessage = 'No message has arrived yet.'
