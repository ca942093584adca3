import { assert } from 'vitest'
import type { FrameCell, TableFrame } from '../../lib/analysis/table/frame.ts'

/** The cell in the row and the column with these labels. */
export function findCell({ rows, columns }: TableFrame, row: string, column: string): FrameCell {
  const cell = rows.find(({ label }) => label === row)?.cells[
    columns.findIndex(({ label }) => label === column)
  ]
  assert(cell, `The frame has no cell at ${row}, ${column}.`)
  return cell
}
