import { formatExactTime } from '../../../common/format.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { padEnd, padStart, sanitize, truncate, wrapPlain } from '../../format/text.ts'
import type { DiagramEvent } from '../../models/playback/message-events.ts'
import { clientColumn, columnOf } from '../../models/playback/space-time-diagram.ts'

/** With no columns, each row has a labeled arrow instead of lifelines. */
export type DiagramGrid = { columns: string[]; cellWidth: number; hiddenNodeCount: number }

/** Puts clients first, then the nodes in order. If not all columns fit, prefers those in `priority`. */
export function layoutGrid(
  nodes: string[],
  withClients: boolean,
  priority: string[],
  width: number,
): DiagramGrid {
  const available = width - timeWidth - Math.min(textWidth, Math.floor((width - timeWidth) / 2))
  const all = withClients ? [clientColumn, ...nodes] : nodes
  for (const gap of gaps)
    if (all.length * getCellWidth(all, gap) <= available) return createGrid(all, nodes, gap)
  const [, compactGap] = gaps
  const chosen = new Set<string>()
  for (const name of [...priority, ...all]) {
    if (!all.includes(name)) continue
    const candidate = [...new Set([...chosen, name])]
    if (candidate.length > 2 && candidate.length * getCellWidth(candidate, compactGap) > available) break
    chosen.add(name)
  }
  const columns = all.filter((name) => chosen.has(name))
  return createGrid(
    columns,
    nodes,
    columns.length * getCellWidth(columns, gaps[0]) <= available ? gaps[0] : compactGap,
  )
}

function createGrid(columns: string[], nodes: string[], gap: number): DiagramGrid {
  const hiddenNodeCount = nodes.filter((node) => !columns.includes(node)).length
  return { columns, cellWidth: getCellWidth(columns, gap), hiddenNodeCount }
}

function getCellWidth(columns: string[], gap: number): number {
  return Math.max(...columns.map((name) => name.length)) + gap
}

/** Normal and compact column spacing. */
const gaps = [3, 1] as const
export const timeWidth = 10
/** Reserved for the description to the right of the arrows. */
const textWidth = 30

export function renderHeaderRow({ columns, cellWidth }: DiagramGrid, { paint }: RenderOptions): string {
  if (columns.length === 0) return paint('strong', `${' '.repeat(timeWidth)}from     to   message`)
  const names = columns.map((name) => padEnd(name, cellWidth)).join('')
  // The clients' label extends into the time column, which keeps the lifelines close together.
  const header = padStart(names.replace(clientColumn, 'clients'), timeWidth + names.length)
  return paint('strong', header.trimEnd())
}

/** A description that doesn't fit is truncated unless `wraps` is set. */
export type DiagramRowStyle = RenderOptions & { wraps?: boolean }

export function renderEventRow(
  event: DiagramEvent,
  grid: DiagramGrid,
  style: DiagramRowStyle,
  glyph = '',
): string[] {
  const { symbols } = style
  const arrow = grid.columns.length === 0 ? drawLabeledArrow(event, symbols) : drawArrow(event, grid, symbols)
  const text = formatEndpoints(event, grid, symbols) + sanitize(event.text).replaceAll('\n', ' ')
  return renderRow({ at: event.at, glyph, arrow, text, tone: toneOf(event) }, grid, style)
}

type RowContent = { at: number; glyph: string; arrow: string; text: string; tone: Tone | undefined }

export function renderRow(
  { at, glyph, arrow, text, tone }: RowContent,
  { columns, cellWidth }: DiagramGrid,
  style: DiagramRowStyle,
): string[] {
  const { paint, symbols, width, wraps } = style
  const color = (part: string) => (tone ? paint(tone, part) : part)
  const lifelines = symbols.axis.vertical.padEnd(cellWidth).repeat(columns.length).padEnd(arrow.length)
  const lines = wraps ? wrapPlain(text, width - timeWidth - lifelines.length) : [text]
  return lines.map((line, index) => {
    const prefix =
      index === 0
        ? renderTimeCell(at, glyph, style) + (color(arrow) || lifelines)
        : ' '.repeat(timeWidth) + lifelines
    return truncate(prefix + color(line), width, symbols.ellipsis)
  })
}

/** A right-aligned time, preceded by an optional glyph. */
export function renderTimeCell(at: number, glyph: string, { paint }: RenderOptions): string {
  const time = formatExactTime(at)
  const text = time.length < timeWidth - 3 ? `${padStart(time, timeWidth - 3)}  ` : ` ${time} `
  return glyph === '' ? paint('quiet', ` ${text}`) : glyph + text
}

function toneOf({ kind }: DiagramEvent): Tone | undefined {
  if (kind === 'arrival') return undefined
  return kind === 'loss' ? 'bad' : 'warn'
}

/** Names the sender and receiver if either has no column of its own, as clients never do. */
function formatEndpoints({ from, to }: DiagramEvent, { columns }: DiagramGrid, { arrows }: Symbols): string {
  if (from === undefined || to === undefined || columns.length === 0) return ''
  const isVisible = [from, to].every((name) => columns.includes(name))
  return isVisible ? '' : `${from}${arrows.right}${to} `
}

/** Marks the sender of a message that was never sent. It has no arrow, because nothing left the node. */
export function renderUnsentMarker(
  from: string,
  { columns, cellWidth }: DiagramGrid,
  symbols: Symbols,
): string {
  const { network, axis } = symbols
  if (columns.length === 0) return `${padStart(from, 4)} ${padEnd(network.unsent, 9)}`
  return columns.map((name) => padEnd(name === from ? network.unsent : axis.vertical, cellWidth)).join('')
}

/** For example, " n12 ──→ n13  ". */
function drawLabeledArrow(
  { from = '', to = '', kind }: DiagramEvent,
  { axis, arrows, network }: Symbols,
): string {
  const undelivered = kind === 'loss' ? network.lost : network.arrowheads.right
  const arrow =
    from === '' ? '   ' : axis.horizontal.repeat(2) + (kind === 'arrival' ? arrows.right : undelivered)
  return `${padStart(from, 4)} ${arrow} ${padEnd(sanitize(to), 4)} `
}

/** Draws the lifelines and the arrow: "│  •──→  │", or "•──×│" for a dropped message. */
function drawArrow(
  { from, to, kind }: DiagramEvent,
  { columns, cellWidth }: DiagramGrid,
  symbols: Symbols,
): string {
  const { axis, bullet, network, arrows } = symbols
  const row = Array.from({ length: columns.length * cellWidth }, (_, index) =>
    index % cellWidth === 0 ? axis.vertical : ' ',
  )
  if (kind === 'network')
    return columns
      .map(() => axis.cross)
      .join(axis.horizontal.repeat(cellWidth - 1))
      .padEnd(row.length)
  const end = to === undefined ? -1 : columns.indexOf(columnOf(to) ?? '') * cellWidth
  const start = from === undefined ? -1 : columns.indexOf(columnOf(from) ?? '') * cellWidth
  if (start >= 0 && end >= 0 && start !== end) {
    const step = Math.sign(end - start)
    for (let x = start + step; x !== end; x += step) row[x] = axis.horizontal
    row[start] = bullet
    if (kind === 'arrival') row[end] = step > 0 ? arrows.right : arrows.left
    // An undelivered message stops short of the receiver.
    else row[end - step] = kind === 'loss' ? network.lost : network.arrowheads[step > 0 ? 'right' : 'left']
  } else if (end >= 0) row[end] = bullet
  else if (start >= 0) row[start] = bullet
  return row.join('')
}
