import type { CsvRow } from '../intake/csv.ts'

/** Up to 3.2.3, the gradebook had these two columns. Each pattern matches what we wrote, as a spreadsheet may save it. */
const retiredColumns = new Map([
  ['late', /^(yes|no)?$/i],
  ['late tasks', /^[\d., ]*$|^\d+\W+\p{L}{3}/u],
])

/** Converts the rows of a gradebook to today's columns. Anything that a teacher typed stays. */
export function upgradeGradebook([header, ...rows]: CsvRow[]): CsvRow[] {
  if (header === undefined) return []
  const patterns = header.cells.map((heading) => retiredColumns.get(heading.toLowerCase()))
  const clear = (cell: string, index: number): string => (patterns[index]?.test(cell) ? '' : cell)
  return [header, ...rows.map((row) => ({ ...row, cells: row.cells.map(clear) }))]
}
