import { readFileSync, statSync } from 'node:fs'
import papaparse from 'papaparse'
import { decodeText } from '../../../common/decode-text.ts'
import { UserError } from '../../../common/user-error.ts'
import { withDiskErrors } from '../../../course/workspace/disk-error.ts'
import { checkFileSize } from '../isolation/files.ts'

/** `number` is the row's number in a spreadsheet, and `cells` are trimmed. */
export type CsvRow = { number: number; cells: string[] }

const maxRows = 200_000
const sizeAdvice = "Check that it's the right file, and delete the rows or columns that you don't need."

export const checkCsvSize = (file: string): void => checkFileSize(file, 64, sizeAdvice)

/** Returns the rows that aren't empty. Throws a UserError if the file is missing, is too large or isn't text. */
export function readCsv(file: string): CsvRow[] {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new UserError('no-file', `There is no file ${file}.`)
  checkCsvSize(file)
  const text = withDiskErrors(file, () => decodeText(readFileSync(file))).replace(/\r\n?/g, '\n')
  if (text.includes('\0'))
    throw new UserError('not-text', `${file} isn't UTF-8 text. Save it as "CSV UTF-8" and try again.`)
  const { delimiter } = papaparse.parse(text.slice(0, 2 ** 20), {
    skipEmptyLines: 'greedy',
    preview: 10,
  }).meta
  const rows: CsvRow[] = []
  let number = 0
  const step = ({ data }: { data: string[] }) => {
    const row = { number: ++number, cells: data.map((cell) => cell.trim()) }
    if (row.cells.some(Boolean) && rows.push(row) > maxRows)
      throw new UserError('input-too-large', `${file} has more than the limit of 200,000 rows. ${sizeAdvice}`)
  }
  // Fast mode would split the whole text into lines first.
  papaparse.parse(text, { delimiter, newline: '\n', fastMode: false, step })
  return rows
}
