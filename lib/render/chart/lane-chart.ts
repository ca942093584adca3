import type { FrameCell } from '../../analysis/table/frame.ts'
import type { Lane } from '../../analysis/table/lanes.ts'
import { explainGlyphs, getGlyph, getTone } from '../format/cells.ts'
import type { Canvas, RenderOptions } from '../format/render-options.ts'
import { formatDuration, joinWithin, justify } from '../format/text.ts'
import type { LaneChart } from './chart-model.ts'

const minBlockWidth = 24

/** One row per node. Splits the rows into side-by-side blocks if they don't fit the height. */
export function renderLaneChart(chart: LaneChart, at: number, selected: string, canvas: Canvas): string[] {
  const { width, height, paint, symbols } = canvas
  const maxRows = height - 2
  if (maxRows < 2 || width < minBlockWidth) return []
  const { lanes } = chart.plot()
  const blocks = Math.min(Math.ceil(lanes.length / maxRows), Math.floor(width / minBlockWidth))
  const capacity = blocks * maxRows
  const skipped = Math.max(0, lanes.findIndex(({ node }) => node === selected) + 1 - capacity)
  // The subject's own lane always comes first.
  const visible = [...lanes.slice(0, 1), ...lanes.slice(skipped + 1, skipped + capacity)]
  const labelWidth = Math.max(...lanes.map(({ node }) => node.length))
  const columns = Math.floor((width + 1) / blocks) - labelWidth - 2
  const rows = visible.map((lane) => {
    const label = paint(lane.node === selected ? 'selected' : 'strong', lane.node.padStart(labelWidth))
    return `${label} ${renderLane(chart, lane, at, columns, canvas)}`
  })
  const blockHeight = Math.ceil(rows.length / blocks)
  const axis =
    ' '.repeat(labelWidth + 1) +
    justify(formatDuration(chart.from), formatDuration(chart.to), columns, symbols.ellipsis)
  const cells = visible.flatMap((lane) => lane.cells.map(([, cell]) => cell))
  const legend = [
    visible.length < lanes.length && `${visible.length} of ${lanes.length} rows`,
    cells.some(({ status }) => status === 'wrong') && `${symbols.failed} wrong`,
    `${symbols.axis.horizontal} correct`,
    ...explainGlyphs(
      cells.filter(({ status }) => status !== 'correct'),
      symbols,
    ),
    cells.some(({ detail }) => detail) && '1-9 incarnation',
  ]
  return [
    ...Array.from({ length: blockHeight }, (_, line) =>
      rows
        .filter((_, index) => index % blockHeight === line)
        .join(' ')
        .trimEnd(),
    ),
    paint('quiet', Array(blocks).fill(axis).join(' ')),
    paint('quiet', joinWithin(legend, '  ', width)),
  ]
}

/** A correct cell is drawn as a line, so that the others stand out. */
function renderLane(
  { from, to }: LaneChart,
  { cells }: Lane,
  now: number,
  columns: number,
  { paint, symbols }: RenderOptions,
): string {
  const msPerColumn = (to - from) / columns
  let previous: FrameCell | undefined
  return Array.from({ length: columns }, (_, column) => {
    const start = from + column * msPerColumn
    if (start > now) return ' '
    const past = cells.filter(([at]) => at <= Math.min(now, start + msPerColumn))
    // Show a suspicion even if it's refuted within the same column.
    const [, cell = {}] =
      past.findLast(([at, { status }]) => at > start && status !== 'correct') ?? past.at(-1) ?? []
    const isCorrect = cell.status === 'correct'
    const digit = isCorrect && cell.detail !== previous?.detail ? cell.detail?.at(-1) : undefined
    const glyph = digit ?? (isCorrect ? symbols.axis.horizontal : getGlyph(cell, symbols))
    previous = cell
    return paint(getTone(cell) ?? 'quiet', glyph || ' ')
  }).join('')
}
