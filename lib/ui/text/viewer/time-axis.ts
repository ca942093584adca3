import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'

/** A point on the axis, or an interval if `to` is greater than `from`. Positions run from 0 to 1. */
export type TimelineMark = { from: number; to: number; glyph: string; tone: Tone; label: string }

/** A one-row time axis with a playhead. Later marks take priority over earlier ones. */
export function renderTimeAxis(
  position: number,
  marks: TimelineMark[],
  { width, paint, symbols }: RenderOptions,
): string {
  // The brackets around the playhead take two columns.
  const length = Math.max(1, width - 2)
  const toColumn = (fraction: number) => Math.round(fraction * (length - 1))
  const points = new Map<number, TimelineMark>()
  for (const mark of marks.filter(({ from, to }) => from === to).reverse()) {
    const column = toColumn(mark.from)
    // Simultaneous events go side by side, so that one doesn't hide the other.
    const free = [column, Math.min(column + 1, length - 1), Math.max(column - 1, 0)].find(
      (candidate) => (points.get(candidate) ?? mark).glyph === mark.glyph,
    )
    if (free !== undefined) points.set(free, mark)
  }
  // The marks got their columns by priority, but must read in time order.
  // Within one instant, faults come first, then a write, then whatever happens to it.
  const rank = ({ glyph }: TimelineMark) =>
    [symbols.network.origin, symbols.network.lost, symbols.failed].indexOf(glyph)
  const columns = [...points.keys()].sort((a, b) => a - b)
  const ordered = columns
    .flatMap((column) => points.get(column) ?? [])
    .sort((a, b) => a.from - b.from || rank(a) - rank(b))
  for (const [index, mark] of ordered.entries()) points.set(columns[index] ?? 0, mark)
  const exact = toColumn(position)
  const playhead = [exact, ...columns].find((column) => points.get(column)?.from === position) ?? exact
  const cells = Array<string>(length)
    .fill(paint('quiet', symbols.rule))
    .fill(paint('accent', symbols.span), 0, playhead + 1)
  for (const { from, to, glyph, tone, label } of marks.filter((mark) => mark.from < mark.to)) {
    cells.fill(paint(tone, glyph), toColumn(from), toColumn(to) + 1)
    const letters = [...` ${label} `].map((letter) => paint(tone, letter))
    const start = toColumn((from + to) / 2) - Math.floor(letters.length / 2)
    const isCovered = [playhead, ...points.keys()].some(
      (column) => start <= column && column < start + letters.length,
    )
    if (start > toColumn(from) + 1 && !isCovered) cells.splice(start, letters.length, ...letters)
  }
  for (const [column, { tone, glyph }] of points) cells[column] = paint(tone, glyph)
  const { tone = 'title', glyph = symbols.axis.vertical } = points.get(playhead) ?? {}
  return cells.with(playhead, paint('selected', paint(tone, `[${glyph}]`))).join('')
}
