import { formatStored, type PropagatedValue } from '../propagation/propagation.ts'
import type { Mark, Replica } from '../replicas/model.ts'

/** A table at one instant, as plain data. Every renderer only draws it. Widths hold for the whole run. */
export type TableFrame = {
  /** Empty for a failed run, whose table goes under the headline of its explanation. */
  headline: string
  /** The marked items, worst first. If there are any, the headline is about the first. */
  marks: { label: string; mark: Mark; nodes: string[] }[]
  /** Set for a playground, where a mark is only a difference, and gets no cross. */
  isUngraded?: boolean
  /** The heading of the rows' labels. */
  corner: string
  labelWidth: number
  columns: FrameColumn[]
  rows: FrameRow[]
  /** Set if a node's cell has room for only one character. */
  isCompact: boolean
  /** How many columns the frame leaves out, before and after its own. */
  omittedColumns: [number, number]
  /** Says which rows the frame leaves out. Empty if it has them all. */
  omittedRows: string
  /** The partition in effect, such as "partitioned since 1.7 s". */
  partition?: string | undefined
  /** Explains what the cells' symbols don't. */
  caption?: string | undefined
}

/** What rows and columns have in common. Either can be a node or an item. */
export type FrameLine = {
  label: string
  isSelected?: boolean
  isPaused?: boolean
  /** Set if a partition separates this node from the previous one at some time in the run. It's `cut` while one does. */
  divider?: 'cut' | 'open' | undefined
}

/** A summary column follows the others, and gives way if there's no room. A `grows` column takes the width that's left. */
export type FrameColumn = FrameLine & {
  width: number
  isSummary?: boolean
  grows?: boolean
  isNumeric?: boolean
}

/** A summary row is the expected state, or the totals. */
export type FrameRow = FrameLine & { cells: FrameCell[]; isSummary?: boolean }

export type FrameCell = {
  /** `pending` is neither right nor wrong yet. A cell without a status is a plain figure. */
  status?: 'correct' | 'pending' | 'wrong' | undefined
  /** Set for a replica. */
  state?: Replica['state'] | 'down' | 'paused' | 'unreadable' | undefined
  text?: string | undefined
  /** Follows `text` if there's room. */
  detail?: string | undefined
  /** Stands for the whole cell in a compact frame. */
  character?: string | undefined
  /** Draws a bar, and a line across it. Both are fractions of the column's width. */
  bar?: { length: number; line: number | undefined }
}

export function toFrameCell(replica: Replica, isUngraded?: boolean): FrameCell {
  const { state, isExpected, mark, text, detail, held = [], markedEntry } = replica
  if (mark && isUngraded) return { state, status: 'pending', text }
  if (mark && markedEntry && held.length > 1)
    return { state, status: 'wrong', text: describeSiblings(held, markedEntry) }
  return { state, status: mark ? 'wrong' : isExpected ? 'correct' : 'pending', text, detail }
}

/** The cross comes before the text, so the text starts with the sibling that's wrong or missing. */
function describeSiblings(held: PropagatedValue[], marked: PropagatedValue): string {
  const others = held.filter((entry) => entry !== marked).map(formatStored)
  return held.includes(marked)
    ? `${formatStored(marked)}, ${others.join(', ')}`
    : `lacks ${formatStored(marked)}, has ${others.join(', ')}`
}
