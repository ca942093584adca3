import type { EvidenceKind } from '../../../grading/checks/finding.ts'

/** Replaces the propagation table if a failure isn't about the replicas' state. It's plain data, so a page can embed it. */
export type EvidenceTable = {
  kind: Exclude<EvidenceKind, 'replicas'>
  /** Says what the rows are, and which part of the run they cover. */
  caption: string
  /** The check's own measurement and limit, which may count a different interval than the rows. */
  gauge?: { measured: number; limit: number } | undefined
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
  /** The length of the row's bar, from 0 to 1. */
  share?: number
  /** How far to indent the first cell, in a tree. */
  depth?: number
}
