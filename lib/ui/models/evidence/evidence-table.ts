import type { EvidenceKind } from '../../../grading/checks/finding.ts'

/** Replaces the propagation table if a failure isn't about the replicas' state. It's plain data, so a page can embed it. */
export type EvidenceTable = {
  kind: Exclude<EvidenceKind, 'replicas'>
  /** Says what the rows are, and which part of the run they cover. */
  caption: string
  /** The check's own measurement and limit, which may count a different interval than the rows. */
  gauge?: { measured: number; limit: number } | undefined
  /** What a row stands for, if the table lists them all. A view then counts the rows that it hides. */
  rowNoun?: string
  columns: { heading: string; align?: 'right' }[]
  rows: EvidenceRow[]
  /** The row to keep in view. */
  focusRow: number
  /** A line below the rows. */
  note?: string
}

export type EvidenceRow = {
  cells: string[]
  isWrong?: boolean | undefined
  /** `quiet` is for background, and `warn` is for waste that may be allowed. */
  tone?: 'quiet' | 'warn' | undefined
  /** The length of the row's bar, from 0 to 1. */
  share?: number
  /** How far to indent the first cell, in a tree. */
  depth?: number
}
