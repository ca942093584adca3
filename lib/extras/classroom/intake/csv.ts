import { readFileSync, statSync } from 'node:fs'
import papaparse from 'papaparse'
import { decodeText } from '../../../common/decode-text.ts'
import { UserError } from '../../../common/user-error.ts'
import { withDiskErrors } from '../../../course/workspace/disk-error.ts'

/** `number` is the row's number in a spreadsheet, and `cells` are trimmed. */
export type CsvRow = { number: number; cells: string[] }

/** Returns the rows that aren't empty. Throws a UserError if the file is missing or isn't text. */
export function readCsv(file: string): CsvRow[] {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new UserError('no-file', `There is no file ${file}.`)
  const text = withDiskErrors(file, () => decodeText(readFileSync(file))).replace(/\r\n?/g, '\n')
  if (text.includes('\0'))
    throw new UserError('not-text', `${file} isn't UTF-8 text. Save it as "CSV UTF-8" and try again.`)
  const { delimiter } = papaparse.parse(text, { skipEmptyLines: 'greedy', preview: 10 }).meta
  const { data } = papaparse.parse<string[]>(text, { delimiter, newline: '\n' })
  return data
    .map((cells, index) => ({ number: index + 1, cells: cells.map((cell) => cell.trim()) }))
    .filter(({ cells }) => cells.some((cell) => cell !== ''))
}
