import type { Tone } from '../../format/paint.ts'
import type { PropagatedValue, ValueFailure } from '../cluster/propagation.ts'

/** The clock and the selection. Cells that changed after `since` are new. Times are simulated ms. */
export type TableCursor = {
  at: number
  since: number
  node?: string | undefined
  value?: PropagatedValue | undefined
  /** Replaces `value` in a membership table. */
  member?: string | undefined
  /** Set once the clock reaches a failure or its cause. */
  failure?: ValueFailure | undefined
}

export type CellState =
  | 'origin'
  | 'present'
  | 'absent'
  | 'in flight'
  | 'dropped'
  | 'missing'
  | 'unexpected'
  | 'removed'
  | 'forgotten'
  | 'siblings'
  | 'concurrent'
  | 'differs'
  | 'alive'
  | 'suspect'
  | 'down'

export type PropagationCell = {
  state: CellState
  /** Shown after the glyph. Defaults to the name of the state. */
  text?: string
  /** Shown after the glyph in a narrow column. */
  shortText?: string
  changedAt?: number
}

/** The propagation table at one instant. Cells are computed on demand, because a large run shows few of them. */
export type PropagationModel = {
  /** What each column stands for. */
  noun: 'value' | 'key' | 'counter' | 'member'
  /** The widths fit every `text` and `shortText` of the run, so only a failure can shift the table. */
  columns: { label: string; textWidth: number; shortTextWidth: number }[]
  /** The selected column, or else the one to keep in view. */
  focusColumn: number
  /** The headline above the table. */
  summary: string
  /** Says what the columns and the text in the cells stand for. */
  caption: string
  /**
   * Headings for the number of up-to-date cells in each row and in each column. `outOf` is the summary's denominator,
   * if it leaves out the columns that aren't written yet.
   */
  totals: { row: string; column: string; outOf?: number }
  isUpToDate(node: string, column: number): boolean
  getCell(node: string, column: number): PropagationCell
  /** In any order. May include events after the clock. */
  listEvents(column: number): ColumnEvent[]
  describeCell(node: string, column: number, arrow: string): string
}

/** An event in the history of the selected column. The tone applies to its label. */
export type ColumnEvent = {
  at: number
  eventId?: number | undefined
  label: string
  tone: Tone
  details: string[]
}
