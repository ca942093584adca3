import type { Tone } from '../../../render/format/paint.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import type { Symbols } from '../../../render/format/symbols.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { getCheckBadge } from '../../../render/wording/check-wording.ts'
import { getBlameTime } from '../../../report/blame.ts'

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

/** `until` is set for an interval. */
type Marker = { at: number; until?: number; glyph: string; tone: Tone; label: string }

/** Later markers overwrite earlier ones, so the failure comes last. */
export function listTimelineMarkers(
  { network, flow, focus, timeline }: RunViewerState,
  symbols: Symbols,
): Marker[] {
  const { network: glyphs } = symbols
  const { propagation, partitions } = network
  const lost = flow.transmissions.filter(({ outcome }) => outcome !== 'arrives')
  const markers: Marker[] = []
  for (const { from, to } of partitions)
    markers.push({ at: from, until: to, glyph: glyphs.partition, tone: 'warn', label: 'partition' })
  for (const changes of propagation.health.values())
    for (const [index, { at, state }] of changes.entries())
      if (state !== 'up')
        markers.push({
          at,
          until: changes[index + 1]?.at ?? Infinity,
          glyph: glyphs[state],
          tone: 'warn',
          label: state,
        })
  for (const { endsAt } of lost.length > maxLossMarkers ? [] : lost)
    markers.push({ at: endsAt, glyph: glyphs.lost, tone: 'bad', label: 'dropped' })
  const written = flow.value?.written
  if (written !== undefined)
    markers.push({ at: written.at, glyph: glyphs.origin, tone: 'accent', label: 'write' })
  const blamedAt = focus && getBlameTime(focus.blame)
  if (focus && blamedAt !== undefined)
    markers.push({
      at: blamedAt,
      ...getCheckBadge(focus.check, symbols),
      label: 'fails',
    })
  const first = timeline[0]?.at ?? 0
  const last = timeline.at(-1)?.at ?? 0
  return markers.filter(({ at, until = at }) => first <= until && at <= last)
}

/** More would hide the axis and the partitions. */
const maxLossMarkers = 20
