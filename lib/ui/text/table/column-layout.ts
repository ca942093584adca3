import type { TableColumn } from '../../format/table.ts'
import { measureWidth } from '../../format/text.ts'
import type { PropagationModel } from '../../models/table/table-model.ts'
import type { CellDensity } from './cells.ts'

type VisibleColumn = { index: number; heading: string; width: number }

export type PropagationLayout = {
  density: CellDensity
  labelWidth: number
  /** The visible columns of the model. */
  columns: VisibleColumn[]
  /** The per-node counters that fit: the row total, messages sent, and duplicates or a counter's adds, in that order. */
  counters: Required<TableColumn>[]
}

const maxHeadingWidth = 11
/** With more columns than this, scrolling through labeled cells would show too little of the run. */
const maxScrolledColumns = 100
const minWidthForTraffic = 60

/** Picks the most detailed layout that shows every column. If none does, it shows the columns around the selection. */
export function chooseLayout(
  model: PropagationModel,
  {
    width,
    labelWidth,
    canScroll,
    nodes,
  }: { nodes: string[]; width: number; labelWidth: number; canScroll: boolean },
): PropagationLayout {
  const counters = listCounters(model, 'dups')
  const maxColumnWidth = Math.max(1, width - labelWidth - sumWidths(counters.slice(0, 1)) - '[]'.length)
  const create = (density: CellDensity, shown: PropagationLayout['counters']): PropagationLayout => ({
    density,
    labelWidth,
    columns: measureColumns(model, density, nodes, maxColumnWidth),
    // A lone node has no traffic to count.
    counters: nodes.length === 1 ? shown.slice(0, 1) : shown,
  })
  const short = create('short', counters)
  // A membership matrix is worth seeing whole, even without its row totals.
  const counterCounts = model.noun === 'member' ? [2, 1, 0] : [3, 2, 1]
  const complete = [
    create('text', listCounters(model, 'duplicates')),
    ...counterCounts.map((count) => ({ ...short, counters: short.counters.slice(0, count) })),
  ].find((layout) => measureTable(layout) <= width)
  if (complete) return complete

  const hasLabels =
    model.noun === 'key' ||
    model.noun === 'counter' ||
    (canScroll && model.columns.length <= maxScrolledColumns)
  const hasTraffic = model.noun === 'value' && width >= minWidthForTraffic
  const layout = create(hasLabels ? 'short' : 'glyph', hasTraffic ? counters : counters.slice(0, 1))
  return cropColumns(layout, model.focusColumn, width)
}

/** The headings of the counters that didn't fit. */
export function listHiddenCounters(model: PropagationModel, { counters }: PropagationLayout): string[] {
  return listCounters(model, 'dups')
    .slice(counters.length)
    .map(({ heading }) => heading)
}

export const sumWidths = (columns: { width: number }[]) => columns.reduce((sum, { width }) => sum + width, 0)

const measureTable = ({ labelWidth, columns, counters }: PropagationLayout) =>
  labelWidth + sumWidths(columns) + sumWidths(counters)

function measureColumns(
  model: PropagationModel,
  density: CellDensity,
  nodes: string[],
  maxWidth: number,
): VisibleColumn[] {
  const marked = new Set(model.marked.map(({ column }) => column))
  return model.columns.map(({ label, textWidth, shortTextWidth }, index) => {
    if (density === 'glyph') return { index, heading: '', width: 2 }
    const headingWidth = Math.min(measureWidth(label), maxHeadingWidth)
    const cellWidth = '* '.length + (density === 'text' ? textWidth : shortTextWidth)
    // Expected entries change during a run, so they widen a key's column only once it's marked.
    const fitsExpected = marked.has(index) || model.noun !== 'key'
    const indent = density === 'text' || model.noun === 'key' ? '* '.length : 0
    const expectedWidth = fitsExpected ? indent + measureWidth(model.describeExpected(index)) : 0
    const markWidths = (marked.has(index) ? nodes : []).map((node) => {
      const cell = model.getCell(node, index)
      return '* '.length + measureWidth((density === 'text' ? cell.text : cell.shortText) ?? '')
    })
    const width = Math.min(maxWidth, Math.max(headingWidth, cellWidth, expectedWidth, ...markWidths))
    return { index, heading: label, width: width + '[]'.length }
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
  // A counter's messages can't be matched with its values, and SWIM's probes are useful even when they carry no news.
  if (noun === 'counter') return counters.with(2, { heading: 'added here', width: 12, align: 'right' })
  return noun === 'member' ? counters.slice(0, 2) : counters
}

/** Drops the columns farthest from `focus` until the table fits. */
function cropColumns(layout: PropagationLayout, focus: number, width: number): PropagationLayout {
  let [first, last] = [0, layout.columns.length - 1]
  for (let excess = measureTable(layout) - width; excess > 0 && first < last; ) {
    const dropped = focus - first > last - focus ? first++ : last--
    excess -= layout.columns[dropped]?.width ?? 0
  }
  return { ...layout, columns: layout.columns.slice(first, last + 1) }
}
