import stringWidth from 'string-width'
import type { TableColumn } from '../table.ts'
import { type CellDensity, isGlyphOnly } from './cells.ts'
import type { PropagationModel } from './model.ts'

type VisibleColumn = { index: number; heading: string; width: number }

export type PropagationLayout = {
  density: CellDensity
  labelWidth: number
  /** The visible columns of the model. */
  columns: VisibleColumn[]
  /** Repeats the selected column as text, next to the glyphs. */
  detail?: Pick<PropagationLayout, 'density' | 'columns'>
  /** The per-node counters that fit: the row total, messages sent and duplicates, in that order. */
  counters: Required<TableColumn>[]
  /** Rows that don't fit the height continue in another block to the right. */
  blockCount: number
}

export const blockGap = 3
const maxLabelWidth = 9
/** Up to this size, scrolling through latencies is more useful than seeing every glyph. */
const maxScrolledCells = 250
const minScrolledWidth = 60
const minTextColumns = 4

type LayoutConstraints = {
  width: number
  labelWidth: number
  nodeCount: number
  blockCount: number
  hasSelection: boolean
}

/** Picks the most detailed layout that shows every cell. If none does, it shows the columns around the selection. */
export function chooseLayout(
  model: PropagationModel,
  { width, labelWidth, nodeCount, blockCount, hasSelection }: LayoutConstraints,
): PropagationLayout {
  const allCounters = listCounters(model, 'duplicates')
  const counters = listCounters(model, 'dups')
  const totalOnly = counters.slice(0, 1)
  const measured = {
    text: measureColumns(model, 'text'),
    short: measureColumns(model, 'short'),
    spaced: measureColumns(model, 'spaced'),
    packed: measureColumns(model, 'packed'),
  }
  const create = (density: CellDensity, shown: PropagationLayout['counters']): PropagationLayout => ({
    density,
    labelWidth,
    columns: measured[density],
    counters: shown,
    blockCount,
  })
  const countBlocks = (layout: PropagationLayout) =>
    Math.floor((width + blockGap) / (measureBlock(layout) + blockGap))
  const fits = (layout: PropagationLayout) => countBlocks(layout) >= blockCount

  const detailed = [
    create('text', allCounters),
    create('text', counters),
    create('short', allCounters),
    create('short', counters),
    create('short', totalOnly),
  ].find(fits)
  if (detailed) return detailed

  const isSmall = nodeCount * model.columns.length <= maxScrolledCells
  const prefersText = model.noun === 'key' || (model.noun === 'value' && hasSelection && isSmall)
  if (prefersText && blockCount === 1 && width >= minScrolledWidth) {
    const text = cropColumns(create('text', counters), model.focusColumn, width)
    return text.columns.length >= minTextColumns
      ? text
      : cropColumns(create('short', counters), model.focusColumn, width)
  }

  const plain = [
    create('spaced', counters),
    create('spaced', totalOnly),
    create('packed', counters),
    create('packed', totalOnly),
    create('packed', []),
  ]
  const details = (['text', 'short'] as const).map((density) => ({
    density,
    columns: measured[density].filter(({ index }) => index === model.focusColumn),
  }))
  const withDetail = hasSelection
    ? plain.flatMap((layout) => details.map((detail) => ({ ...layout, detail })))
    : []
  for (let blocks = blockCount; blocks > 0; blocks--) {
    const compact = [...withDetail, ...plain].find((layout) => countBlocks(layout) >= blocks)
    if (compact) return { ...compact, blockCount: blocks }
  }
  return cropColumns(
    create('packed', width >= minScrolledWidth ? counters : totalOnly),
    model.focusColumn,
    width,
  )
}

export const sumWidths = (columns: { width: number }[]) => columns.reduce((sum, { width }) => sum + width, 0)

const measureBlock = ({ labelWidth, columns, detail, counters }: PropagationLayout) =>
  labelWidth + sumWidths(columns) + sumWidths(detail?.columns ?? []) + sumWidths(counters)

function measureColumns({ columns, noun }: PropagationModel, density: CellDensity): VisibleColumn[] {
  return columns.map(({ label, textWidth, shortTextWidth }, index) => {
    if (isGlyphOnly(density)) return { index, heading: '', width: density === 'spaced' ? 2 : 1 }
    const prefix = density === 'text' && noun !== 'member' ? `${noun} ` : ''
    const headingWidth = prefix.length + Math.min(stringWidth(label), maxLabelWidth)
    const cellWidth = '* '.length + (density === 'text' ? textWidth : shortTextWidth)
    return { index, heading: prefix + label, width: Math.max(headingWidth, cellWidth) + '[]'.length }
  })
}

function listCounters(
  { totals, columns, noun }: PropagationModel,
  duplicatesHeading: string,
): Required<TableColumn>[] {
  const totalWidth = Math.max(totals.row.length, `${columns.length}/${columns.length}`.length)
  const counters: Required<TableColumn>[] = [
    { heading: totals.row, width: totalWidth + 1, align: 'right' },
    { heading: 'sent', width: 6, align: 'right' },
    { heading: duplicatesHeading, width: duplicatesHeading.length + 2, align: 'right' },
  ]
  // SWIM's probes are useful even when they carry no news.
  return noun === 'member' ? counters.slice(0, 2) : counters
}

/** Drops the columns farthest from `focus` until one block fits. */
function cropColumns(layout: PropagationLayout, focus: number, width: number): PropagationLayout {
  let [first, last] = [0, layout.columns.length - 1]
  for (let excess = measureBlock(layout) - width; excess > 0 && first < last; ) {
    const dropped = focus - first > last - focus ? first++ : last--
    excess -= layout.columns[dropped]?.width ?? 0
  }
  return { ...layout, columns: layout.columns.slice(first, last + 1), blockCount: 1 }
}
