import { sum } from '../../../common/collections.ts'
import type { FrameColumn, TableFrame } from '../../../grading/table/frame.ts'

/** `index` is the column's position in the frame, and `gap` is the space before it. */
export type FittedColumn = FrameColumn & { index: number; gap: number }

const maxGrownWidth = 36

const measure = (columns: FittedColumn[]) => sum(columns.map(({ gap, width }) => gap + width))

/**
 * The columns that fit in `width`. The gaps shrink first, then summaries after the first give way, and then the columns
 * scroll to the selected one. Only the scroll position depends on the clock.
 */
export function fitColumns({ columns, isCompact }: TableFrame, width: number): FittedColumn[] {
  const space = (gap: number) =>
    columns.map((column, index): FittedColumn => {
      const ownGap = column.isSummary ? 2 : index === 0 ? 1 : column.divider ? Math.max(1, 2 * gap - 1) : gap
      return { ...column, index, gap: isCompact || !column.divider ? ownGap : ownGap + 1 }
    })
  const bodyCount = columns.filter(({ isSummary }) => !isSummary).length
  const layouts = (isCompact ? [1, 0] : [2, 1]).map(space)
  // Cells that touch are harder to read than a table without its last summaries.
  const fitted =
    layouts.find((layout) => measure(layout.slice(0, isCompact ? bodyCount + 2 : undefined)) <= width) ??
    (layouts.at(-1) as FittedColumn[])
  const [body, summaries] = [fitted.slice(0, bodyCount), fitted.slice(bodyCount)]
  while (summaries.length > 1 && measure(body) + measure(summaries) > width) summaries.pop()
  // If columns have to scroll, the total is the only sign of the hidden ones. Otherwise, they come first.
  const isTight = measure(body) <= width || measure(body.slice(0, 1)) + measure(summaries) > width
  if (isTight && measure(body) + measure(summaries) > width) summaries.pop()
  return grow([...scroll(body, width - measure(summaries)), ...summaries], width)
}

/** Pages that stay put as the selection moves within them. */
function scroll(columns: FittedColumn[], width: number): FittedColumn[] {
  const pages: FittedColumn[][] = [[]]
  for (const column of columns) {
    const page = pages.at(-1) ?? []
    const fitted = { ...column, width: Math.max(1, Math.min(column.width, width - column.gap)) }
    if (page.length > 0 && measure([...page, fitted]) > width) pages.push([fitted])
    else page.push(fitted)
  }
  return pages.find((page) => page.some(({ isSelected }) => isSelected)) ?? pages[0] ?? []
}

function grow(columns: FittedColumn[], width: number): FittedColumn[] {
  const share = Math.floor((width - measure(columns)) / columns.filter(({ grows }) => grows).length)
  return columns.map((column) =>
    column.grows ? { ...column, width: Math.max(column.width, Math.min(column.width + share, maxGrownWidth)) } : column,
  )
}
