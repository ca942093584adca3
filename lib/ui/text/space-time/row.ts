import { isClient } from '../../../simulator/protocol/message.ts'
import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'
import { formatDuration, padEnd, padStart, sanitize, truncate } from '../text.ts'
import type { DiagramEvent } from './events.ts'

/** Who has a column of a space-time diagram, and how wide one is. */
export type DiagramGrid = { columns: string[]; cellWidth: number; hiddenNodeCount: number }

/**
 * Clients first, then all nodes in their order; where those have no room, first of all the columns in `first`.
 */
export function layoutGrid(
  nodes: string[],
  withClients: boolean,
  first: string[],
  width: number,
): DiagramGrid {
  const room = width - timeWidth - Math.min(textRoom, Math.floor((width - timeWidth) / 2))
  const all = withClients ? [clients, ...nodes] : nodes
  for (const gap of gaps) if (all.length * cellOf(all, gap) <= room) return grid(all, nodes, gap)
  const [, tight] = gaps
  const chosen = new Set<string>()
  for (const name of [...first, ...all]) {
    if (!all.includes(name)) continue
    const more = [...new Set([...chosen, name])]
    if (more.length > 2 && more.length * cellOf(more, tight) > room) break
    chosen.add(name)
  }
  const columns = all.filter((name) => chosen.has(name))
  return grid(columns, nodes, columns.length * cellOf(columns, gaps[0]) <= room ? gaps[0] : tight)
}

/** The columns of those who take part in these moments, beginning with the first moments'. */
export function listParticipantColumns(moments: Pick<DiagramEvent, 'from' | 'to'>[]): string[] {
  const columns = new Set<string>()
  for (const { from, to } of moments)
    for (const name of [columnOf(from), columnOf(to)]) if (name !== undefined) columns.add(name)
  return [...columns]
}

/** Whether anything of it has to do with a client. */
export function involvesClients(moments: DiagramEvent[]): boolean {
  return moments.some(({ from, to }) => columnOf(from) === clients || columnOf(to) === clients)
}

/** Clients share a column: which one it was matters little, and a workload may have hundreds. */
const clients = 'c*'

function columnOf(name: string | undefined): string | undefined {
  return name !== undefined && isClient(name) ? clients : name
}

function grid(columns: string[], nodes: string[], gap: number): DiagramGrid {
  const absent = nodes.filter((node) => !columns.includes(node)).length
  return { columns, cellWidth: cellOf(columns, gap), hiddenNodeCount: absent }
}

function cellOf(columns: string[], gap: number): number {
  return Math.max(...columns.map((name) => name.length)) + gap
}

/** Between the names of two columns: for comfort, and where there is little room. */
const gaps = [3, 1] as const
export const timeWidth = 10
/** What the words beside the picture need, where the picture can spare it. */
const textRoom = 30

export function renderHeaderRow({ columns, cellWidth }: DiagramGrid, { paint }: RenderOptions): string {
  const names = ' '.repeat(timeWidth) + columns.map((name) => padEnd(name, cellWidth)).join('')
  return paint('strong', names.trimEnd())
}

/** `fresh`: it has happened just now. */
export function renderEventRow(
  moment: DiagramEvent,
  grid: DiagramGrid,
  pen: RenderOptions,
  fresh = false,
): string {
  const { paint, symbols, width } = pen
  const picture = draw(moment, grid, symbols)
  const text = whoText(moment, grid, symbols) + sanitize(moment.text).replaceAll('\n', ' ')
  const words = moment.kind === 'arrival' ? text : paint(toneOf(moment), text)
  return truncate(
    renderTimeCell(moment.at, fresh ? paint('fresh', symbols.pointer) : '', pen) + picture + words,
    width,
    symbols.ellipsis,
  )
}

/** When it was, behind a sign where there is one; a long time does not crowd it. */
export function renderTimeCell(at: number, sign: string, { paint }: RenderOptions): string {
  const time = formatExactTime(at)
  const text = time.length < timeWidth - 3 ? `${padStart(time, timeWidth - 3)}  ` : ` ${time} `
  return sign === '' ? paint('quiet', ` ${text}`) : sign + text
}

/** Later than a second, too, moments a few milliseconds apart are told apart. */
export function formatExactTime(ms: number): string {
  return ms < 1000 ? formatDuration(ms) : `${(ms / 1000).toFixed(ms < 10_000 ? 3 : 2)} s`
}

function toneOf({ kind }: DiagramEvent): Tone {
  return kind === 'loss' ? 'bad' : 'warn'
}

/** Names both ends of an arrow that cannot be drawn whole. */
function whoText({ from, to }: DiagramEvent, { columns }: DiagramGrid, { arrows }: Symbols): string {
  if (from === undefined || to === undefined) return ''
  const drawn = [from, to].every((name) => columns.includes(columnOf(name) ?? ''))
  return drawn ? '' : `${from}${arrows.right}${to} `
}

/** An arrow that should be there and is not; where it has no room, in words. */
export function renderUnsentArrow(
  { from, to }: { from: string; to: string },
  grid: DiagramGrid,
  symbols: Symbols,
): string {
  const { columns } = grid
  if (!columns.includes(from) || !columns.includes(to)) return `${from}${symbols.arrows.right}${to} `
  const across = { ...symbols.axis, horizontal: symbols.network.missing[0] }
  const network = { ...symbols.network, lost: symbols.network.unsent }
  return draw({ at: 0, from, to, kind: 'loss', text: '' }, grid, { ...symbols, axis: across, network })
}

/** An upright for everybody, crossed by the arrow: "│  •──→  │", or "•──×│" where it never arrives. */
function draw(
  { from, to, kind }: DiagramEvent,
  { columns, cellWidth }: DiagramGrid,
  symbols: Symbols,
): string {
  const { axis, bullet, network, arrows } = symbols
  const row = Array.from({ length: columns.length * cellWidth }, (_, index) =>
    index % cellWidth === 0 ? axis.vertical : ' ',
  )
  if (kind === 'network') return row.map((sign) => (sign === ' ' ? axis.horizontal : sign)).join('')
  const end = to === undefined ? -1 : columns.indexOf(columnOf(to) ?? '') * cellWidth
  const start = from === undefined ? -1 : columns.indexOf(columnOf(from) ?? '') * cellWidth
  if (start >= 0 && end >= 0 && start !== end) {
    const step = Math.sign(end - start)
    for (let place = start + step; place !== end; place += step) row[place] = axis.horizontal
    row[start] = bullet
    if (kind === 'arrival') row[end] = step > 0 ? arrows.right : arrows.left
    // It stops before the receiver, who never saw it, or hasn't yet.
    else row[end - step] = kind === 'loss' ? network.lost : network.arrowheads[step > 0 ? 'right' : 'left']
  } else if (end >= 0) row[end] = bullet
  else if (start >= 0) row[start] = bullet
  return row.join('')
}
