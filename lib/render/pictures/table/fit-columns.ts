import type { FrameColumn, TableFrame } from '../../../analysis/table/frame.ts'
import { sum } from '../../../common/collections.ts'

/** `index` is the column's position in the frame, and `gap` is the space before it. */
export type FittedColumn = FrameColumn & { index: number; gap: number }

/** Enough for a detail such as `(lost "milk")`. */
const maxGrowth = 18

const measure = (columns: FittedColumn[]) => sum(columns.map(({ gap, width }) => gap + width))

/**
 * The columns that fit in `width`. The gaps shrink first, then the summaries give way, and then the columns scroll to
 * the selected one. Only the scroll position depends on the clock.
 */
export function fitColumns(frame: TableFrame, width: number): FittedColumn[] {
  const bodyCount = frame.columns.filter(({ isSummary }) => !isSummary).length
  const wide = spaceColumns(frame, 1)
  const narrow = spaceColumns(frame, 0)
  const fits = (layout: FittedColumn[], summaryCount: number) =>
    measure(layout.slice(0, bodyCount + summaryCount)) <= width
  const labeled = frame.isCompact ? listLabeledLayouts(wide).find((layout) => fits(layout, 2)) : undefined
  const isNarrow = !fits(wide, 2) && (frame.isCompact || fits(narrow, 0))
  const columns = labeled ?? (isNarrow ? narrow : wide)
  const body = columns.slice(0, bodyCount)
  const summaries = columns.slice(bodyCount)
  // If the columns have to scroll anyway, the total stays, as the only sign of the hidden ones.
  const keepsTotal = !fits(columns, 0) && measure([...body.slice(0, 1), ...summaries.slice(0, 1)]) <= width
  while (summaries.length > Number(keepsTotal) && !fits(columns, summaries.length)) summaries.pop()
  return grow([...scroll(body, width - measure(summaries)), ...summaries], width)
}

/** Widens one-character columns until their headings fit on one line: as "n1 n2 n3", or else as "n1 2 3". */
function listLabeledLayouts(columns: FittedColumn[]): FittedColumn[][] {
  const numbered = columns.map((column) =>
    column.isSummary || column.index === 0
      ? column
      : { ...column, label: column.label.replace(/^n(?=\d+$)/, '') },
  )
  return [columns, numbered].map((layout) => {
    const width = Math.max(...layout.map(({ label, isSummary }) => (isSummary ? 1 : label.length)))
    return layout.map((column) => (column.isSummary ? { ...column, gap: 2 } : { ...column, width }))
  })
}

function spaceColumns({ columns, isCompact }: TableFrame, padding: number): FittedColumn[] {
  const gap = padding + (isCompact ? 0 : 1)
  return columns.map((column, index) => {
    // The name of a one-character column overhangs it.
    if (column.isSummary) return { ...column, index, gap: columns[index - 1]?.width === 1 ? 3 : 2 }
    return {
      ...column,
      index,
      gap: index === 0 ? 1 : gap + (column.divider ? 1 + padding * Number(!isCompact) : 0),
    }
  })
}

/** Keeps the columns before the selected one, because those after it may not be written yet. */
function scroll(columns: FittedColumn[], width: number): FittedColumn[] {
  const selected = columns.findIndex(({ isSelected }) => isSelected)
  let first = 0
  let last = columns.length - 1
  while (first < last && measure(columns.slice(first, last + 1)) > width) {
    if (last > selected) last--
    else first++
  }
  return columns
    .slice(first, last + 1)
    .map((column) => ({ ...column, width: Math.max(1, Math.min(column.width, width - column.gap)) }))
}

function grow(columns: FittedColumn[], width: number): FittedColumn[] {
  const share = Math.floor((width - measure(columns)) / columns.filter(({ grows }) => grows).length)
  const growth = Math.max(0, Math.min(share, maxGrowth))
  return columns.map((column) => (column.grows ? { ...column, width: column.width + growth } : column))
}
