import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import Papa from 'papaparse'
import { findPackageRoot } from '../../../lib/course/track/root.ts'

/** A row of matrix.csv. A cell has no row if its defect's scopes exempt the task. */
export type Cell = {
  defect: string
  task: string
  /** `error` means that the program crashed or hit a limit, or that the control failed. */
  result: 'caught' | 'passed' | 'error'
  /** The run that decided the result, and what failed in it. */
  scenario: string
  seed: string
  failure: string
  /** A reviewer's account of why the defect passed, which makes the cell a known gap. */
  why: string
}

const file = path.join(findPackageRoot(), 'test/mutants/matrix.csv')
const columns = ['defect', 'task', 'result', 'scenario', 'seed', 'failure', 'why']

export const isGap = ({ defect, result }: Cell) => result === 'passed' && defect !== 'control'

export const needsReview = (cell: Cell) => cell.result === 'error' || (isGap(cell) && cell.why === '')

export function readCells(): Cell[] {
  return Papa.parse<Cell>(readFileSync(file, 'utf8'), { header: true, skipEmptyLines: true }).data
}

export function writeCells(cells: Cell[]): void {
  const sorted = cells.toSorted((a, b) => a.defect.localeCompare(b.defect) || a.task.localeCompare(b.task))
  writeFileSync(file, `${Papa.unparse(sorted, { columns, newline: '\n' })}\n`)
}
