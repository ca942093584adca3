import type { CheckResult } from '../../../grading/report/report.ts'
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
  /** Keeps the newest values in view, instead of the selected one. */
  isFollowing?: boolean | undefined
  /** Limits a broadcast's table to its first values. */
  valueCount?: number | undefined
  /** Set once the clock reaches a failure or its cause. */
  failure?: TableFailure | undefined
}

export type TableFailure = ValueFailure & { result: CheckResult }

/** The ways in which a replica can break the task's rules, from the most to the least telling. */
export const cellMarks = [
  'lost',
  'resurrected',
  'wrongly alive',
  'still listed',
  'wrongly removed',
  'wrongly suspected',
  'wrong',
  'diverged',
  'duplicated',
  'missing',
  'late',
] as const

export type CellMark = (typeof cellMarks)[number]

export const isMark = (state: string): state is CellMark => cellMarks.includes(state as CellMark)

export type CellState =
  | CellMark
  | 'origin'
  | 'present'
  | 'up to date'
  | 'absent'
  | 'in flight'
  | 'dropped'
  | 'removed'
  | 'forgotten'
  | 'siblings'
  | 'concurrent'
  /** The replica isn't as expected yet, but still has time. */
  | 'stale'
  /** Last-writer-wins discarded the node's newest write, as its rules allow. */
  | 'overwritten'
  | 'alive'
  | 'suspect'
  | 'down'

export type PropagationCell = {
  state: CellState
  /** Whether the replica holds what the task expects, and got it in time. Only such a cell may be green. */
  isCorrect?: boolean
  /** Shown after the glyph. Defaults to the name of the state. */
  text?: string
  /** Shown after the glyph in a narrow column. */
  shortText?: string
  changedAt?: number
  /** The time from the write until this node had the value. */
  latencyMs?: number
}

/** A value, key or member. The widths fit every `text` and `shortText` of the run, except those of marked cells. */
export type PropagationColumn = { label: string; textWidth: number; shortTextWidth: number }

/** The part of the model that each kind of state defines. Cells are computed on demand, because a large run shows few. */
export type ReplicaTable = {
  /** What each column stands for. */
  noun: 'value' | 'key' | 'counter' | 'member'
  columns: PropagationColumn[]
  /** The columns that exist at this instant, in order. */
  writtenColumns: number[]
  /** The selected column, or else the one to keep in view. */
  focusColumn: number
  /** The headline above the table. */
  summary: string
  /** Headings for the number of up-to-date cells in each row and in each column. */
  totals: { row: string; column: string }
  /** The state that replicas must converge to. Empty before the first write. */
  describeExpected(column: number): string
  /** Like `getCell`, but fast enough to call for every cell. */
  findMark(node: string, column: number): CellMark | undefined
  /** A clause about the marked cells of a column, such as `7 is missing on n2`. `where` lists the nodes. */
  describeMark(marked: MarkedColumn, where: string): string
  /** Whether the node holds the expected state, even if it was late. */
  isUpToDate(node: string, column: number): boolean
  /** Whether several concurrent writes may still win, so that no replica is right or wrong yet. */
  isUndecided?(column: number): boolean
  /** For a counter: the sum of the adds that clients sent to this node. */
  sumAdds?(node: string): number
  getCell(node: string, column: number): PropagationCell
  /** In any order. May include events after the clock. */
  listEvents(column: number): ColumnEvent[]
  describeCell(node: string, column: number, arrow: string): string
}

/** `mark` is the column's most telling one, and `nodes` are those that have it. */
export type MarkedColumn = { column: number; mark: CellMark; nodes: [string, ...string[]] }

/** The propagation table at one instant. The worst marked column comes first, and `summary` then describes it. */
export type PropagationModel = ReplicaTable & { marked: MarkedColumn[] }

/** An event in the history of the selected column. The tone applies to its label. */
export type ColumnEvent = {
  at: number
  eventId?: number | undefined
  label: string
  tone: Tone
  details: string[]
}
