import { basename } from 'node:path'
import { z } from 'zod'
import { UserError } from '../../../common/user-error.ts'
import type { Participant, Worksheet } from '../records/records.ts'
import { isGarbled, readPrintableRows } from './mapping.ts'

// Moodle translates a worksheet's headings.
const emailHeading = /^[^@]*(mail|correo|courriel)[^@]*$/i
const identifierHeading = /^identifi(er|ant|cador|cativo|catie)$/i
const nameHeading =
  /^(full name|vollständiger name|nom complet|nombre completo|nome completo|volledige naam|name)$/i
const groupHeading =
  /^(group|groupe|groep|gruppe|gruppo|grupp|grupo|grupa|grup|skupina|ryhmä|csoport|группа|グループ)$/i
const maximumHeading = /m[aáà]x|maks|massim|bestwertung/i

/** Reads a Moodle grading worksheet. Throws a UserError if it's unusable. */
export function readWorksheet(file: string): Worksheet {
  function reject(problem: string): never {
    throw new UserError('no-worksheet', `Can't use ${file} as a Moodle grading worksheet: ${problem}`)
  }
  const table = readPrintableRows(file)
  if (table.length === 0) reject("it's empty. Download it again.")
  const header =
    table.find(
      ({ cells }) => cells.filter(Boolean).length > 1 && cells.some((cell) => emailHeading.test(cell)),
    ) ?? reject('expected a header with the columns "Identifier" and "Email address".')
  const rows = table.slice(table.indexOf(header) + 1)
  if (rows.length === 0)
    reject("it lists no learners. Clear the grading table's filters, and download it again.")

  const findColumn = (pattern: RegExp): number | undefined =>
    [...header.cells.keys()].find((column) => pattern.test(header.cells[column] ?? ''))
  // In a language that we don't know, the identifier must be where Moodle puts it.
  const idColumn = findColumn(identifierHeading) ?? findColumn(/^id$/i) ?? 0
  // Learners choose their names, so a name that looks like an address must not be taken for one.
  const emailColumn = header.cells.findIndex((cell) => emailHeading.test(cell))
  const nameColumn = findColumn(nameHeading) ?? (idColumn === 0 && emailColumn === 2 ? 1 : -1)
  const groupColumn = findColumn(groupHeading) ?? -1
  const { headings, modifiedColumn } = findImportColumns(header.cells, idColumn)
  const seen = new Set<string>()
  const participants = rows.map(({ number, cells }): Participant => {
    const read = (column: number, pattern: RegExp, example: string): string => {
      const cell = cells[column] ?? ''
      const value = pattern.exec(cell.toLowerCase())?.[1]
      const problem = `row ${number} has "${cell}" under "${header.cells[column]}"`
      if (value === undefined) reject(`${problem}. Expected ${example}.`)
      if (seen.has(value)) reject(`${problem}, and so does an earlier row. Keep one row for each learner.`)
      seen.add(value)
      return value
    }
    const id = read(idColumn, /^\D*(\d+)$/, 'an "Identifier" column, with cells like "Participant 101"')
    const email = read(emailColumn, /^(.+@.+)$/, 'an email address')
    const name = cells[nameColumn] ?? ''
    const group = cells[groupColumn] ?? ''
    if (group !== '' && isGarbled(name + group))
      reject(`row ${number} isn't UTF-8 text. Save it as CSV UTF-8.`)
    return {
      id,
      identifier: cells[idColumn] ?? '',
      name: name === '' || isGarbled(name) ? undefined : name,
      email,
      groups: group === '' ? [] : [group],
      modified: cells[modifiedColumn]?.replace(/^['\s]*-$/, '') ?? '',
    }
  })
  const maximum = rows[0]?.cells[findColumn(maximumHeading) ?? -1] ?? ''
  const maxGrade = z.coerce.number().positive().safeParse(maximum.normalize('NFKC').replace(',', '.')).data
  return { name: basename(file), participants, sources: [], headings, maxGrade }
}

type ImportColumns = Pick<Worksheet, 'headings'> & { modifiedColumn: number }

/** Finds the columns that Moodle's importer needs. In many languages, the date's heading ends with the grade's, in parentheses. */
function findImportColumns(cells: string[], idColumn: number): ImportColumns {
  const lowered = cells.map((cell) => cell.normalize('NFKC').toLowerCase())
  if (lowered[idColumn] === 'identifier' && lowered.includes('grade'))
    return {
      headings: ['Identifier', 'Grade', 'Last modified (grade)'],
      modifiedColumn: lowered.indexOf('last modified (grade)'),
    }
  const findDate = (heading: string): number => lowered.findIndex((cell) => cell.endsWith(`(${heading})`))
  const gradeColumn = lowered.findIndex((heading) => findDate(heading) >= 0)
  const modifiedColumn = findDate(lowered[gradeColumn] ?? '')
  const headings = [idColumn, gradeColumn, modifiedColumn].map((column) => cells[column] ?? '')
  return {
    headings: headings.every((cell) => cell && !isGarbled(cell)) ? headings : undefined,
    modifiedColumn,
  }
}
