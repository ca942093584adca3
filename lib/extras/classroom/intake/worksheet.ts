import { basename } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import type { Participant, Worksheet } from '../records/records.ts'
import { type CsvRow, readCsv } from './csv.ts'
import { formatFileName } from './export-names.ts'
import { isGarbled } from './mapping.ts'
import { type Column, findColumns, isAddress, isDash, parseDecimal } from './worksheet-columns.ts'

const toPrintable = (text = ''): string => formatFileName(Buffer.from(text))

/** Reads a Moodle grading worksheet. Throws a UserError if it's unusable. */
export function readWorksheet(file: string): Worksheet {
  function reject(problem: string): never {
    throw new UserError('no-worksheet', `Can't use ${file} as a Moodle grading worksheet: ${problem}`)
  }
  const table = readCsv(file)
  if (table.length === 0) reject("it's empty. Download it again.")
  const noHeader =
    'expected a header with the columns "Identifier" and "Email address". ' +
    "Moodle leaves out the addresses while submissions are anonymous, or if your role can't see them."
  // A title has fewer cells than the header.
  const countCells = ({ cells }: CsvRow): number => cells.filter(Boolean).length
  const header =
    table.filter(({ cells }) => !cells.some(isAddress)).sort((a, b) => countCells(b) - countCells(a))[0] ??
    reject(noHeader)
  const rows = table.slice(table.indexOf(header) + 1)
  if (rows.length === 0)
    reject("it lists no learners. Clear the grading table's filters, and download it again.")

  const columns = findColumns(
    header.cells.flatMap((heading, index) =>
      heading === '' ? [] : { heading, cells: rows.map(({ cells }) => cells[index] ?? '') },
    ),
    (role, candidates) => {
      if (candidates.length < 2) return candidates[0]
      const names = candidates.map(({ heading }) => `"${toPrintable(heading)}"`).join(' or ')
      return reject(
        `its "${role}" column could be ${names}. Switch Moodle to English, and download it again.`,
      )
    },
  )
  const { id: ids = reject(noHeader), email: emails = reject(noHeader) } = columns
  const seen = new Set<string>()
  const participants = rows.map(({ number }, row): Participant => {
    const read = ({ heading, cells }: Column, pattern: RegExp, example: string): string => {
      const value = pattern.exec(cells[row]?.toLowerCase() ?? '')?.[1]
      const problem = toPrintable(`row ${number} has "${cells[row]}" under "${heading}"`)
      if (value === undefined) reject(`${problem}. Expected ${example}.`)
      if (seen.has(value)) reject(`${problem}, and so does an earlier row. Keep one row for each learner.`)
      seen.add(value)
      return toPrintable(value)
    }
    const id = read(ids, /^\D*(\d+)\D*$/, 'an "Identifier" column, with cells like "Participant 101"')
    const email = read(emails, /^(.+@.+)$/, 'an email address')
    const name = toPrintable(columns.name?.cells[row])
    const group = toPrintable(columns.group?.cells[row])
    if (group !== '' && isGarbled(name + group))
      reject(`row ${number} isn't UTF-8 text. Save it as CSV UTF-8.`)
    const modified = columns.modified?.cells[row] ?? ''
    // Moodle's importer needs its own identifiers and headings back, including any marks of text direction.
    return {
      id,
      identifier: ids.cells[row] ?? '',
      name: name === '' || isGarbled(name) ? undefined : name,
      email,
      groups: group === '' ? [] : [group],
      modified: isDash(modified) ? '' : modified,
    }
  })
  const headings = [ids, columns.grade, columns.modified].map((column) => column?.heading ?? '')
  const maximum = parseDecimal(columns.maximum?.cells[0] ?? '')
  return {
    name: basename(file),
    participants,
    sources: [],
    headings: headings.every((heading) => heading && !isGarbled(heading)) ? headings : undefined,
    maxGrade: maximum > 0 && Number.isFinite(maximum) ? maximum : undefined,
  }
}
