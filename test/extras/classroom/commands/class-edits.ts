// Random edits of gradebook.csv, each with the outcome that docs/teaching.md promises.
import * as fc from 'fast-check'

/** What the teacher expects of the next gradebook. */
export type Teacher = {
  /** The typed grades for task 0.1, by learner. */
  grades: Map<number, string>
  /** The teacher's own columns, by heading and then by learner. */
  texts: Map<string, Map<number, string>>
  order: string[]
  removed: Set<string>
}

/** The first row has the headings. */
type Table = string[][]

/** `apply` changes the table. It either updates `teacher`, or returns a pattern for the cell that must stop the run. */
type Edit = { label: string; apply(table: Table, teacher: Teacher): string | undefined }

export const findId = ({ ID, Student }: Record<string, string | undefined>) =>
  Number((ID || Student)?.match(/\d{3}(?!\d)/)?.[0])

const stamp = 'Workbench Record of Final Points'
export const echo = '0.1 Echo What You Are Sent'

function locate(table: Table, pick: number, heading: string) {
  const [header = []] = table
  const index = 1 + (pick % (table.length - 1))
  const row = table[index] as string[]
  const column = header.indexOf(heading)
  const id = findId(Object.fromEntries(header.map((name, at) => [name, row[at]])))
  const letter = String.fromCharCode(65 + column)
  return { header, index, row, column, id, letter, cell: `${letter}${index + 1}` }
}

function defineEdit<Args extends unknown[]>(
  label: string,
  args: fc.Arbitrary<Args>,
  apply: (table: Table, teacher: Teacher, ...args: Args) => string | undefined,
): fc.Arbitrary<Edit> {
  return args.map((values) => ({
    label: `${label} ${JSON.stringify(values)}`,
    apply: (table, teacher) => apply(table, teacher, ...values),
  }))
}

const anyRow = fc.nat(5)
const anyOurHeading = fc.constantFrom('Student', 'ID', 'Section', echo, 'Final Points', stamp)
const anyOwnHeading = fc.constantFrom('Late', 'Late Tasks', 'Homework 1')

const typeGrade = defineEdit(
  'type a grade',
  fc.tuple(anyRow, fc.constantFrom('', '', '0', '1', '7.5', 'EX')),
  (table, { grades }, pick, value) => {
    const { row, column, id } = locate(table, pick, echo)
    if (row[column] === value) return
    row[column] = value
    if (value === '' && grades.has(id)) grades.delete(id)
    else grades.set(id, value)
  },
)

const typeText = defineEdit(
  'type a text',
  fc.tuple(anyRow, anyOwnHeading, fc.constantFrom('', 'yes', '1.1', 'ask, "why?"')),
  (table, { texts, removed }, pick, heading, value) => {
    if (!texts.has(heading)) for (const [index, row] of table.entries()) row.push(index === 0 ? heading : '')
    const { row, column, id } = locate(table, pick, heading)
    row[column] = value
    texts.set(heading, new Map(texts.get(heading)).set(id, value))
    removed.delete(heading)
  },
)

const typeNonsense = defineEdit(
  'type into our column',
  fc.tuple(anyRow, fc.constantFrom('Student', echo, 'Final Points', stamp), fc.constantFrom('B+', '1,000')),
  (table, _, pick, heading, value) => {
    const { row, column, cell } = locate(table, pick, heading)
    row[column] = value
    return cell
  },
)

const removeColumn = defineEdit(
  'rename or delete a column',
  fc.tuple(fc.oneof(anyOurHeading, anyOwnHeading), fc.constantFrom(undefined, 'Renamed')),
  (table, teacher, heading, name) => {
    const { header, column } = locate(table, 0, heading)
    if (column < 0) return
    const isTaken = name !== undefined && header.includes(name)
    if (name === undefined) for (const row of table) row.splice(column, 1)
    else header[column] = name
    const texts = teacher.texts.get(heading)
    if (texts === undefined || isTaken) return '[A-Z]1'
    teacher.texts.delete(heading)
    teacher.removed.add(heading)
    teacher.order = teacher.order.filter((other) => other !== heading)
    if (name !== undefined) teacher.texts.set(name, texts)
  },
)

const moveColumn = defineEdit(
  'move a column',
  fc.tuple(anyOurHeading, fc.nat(6)),
  (table, teacher, heading, to) => {
    const { header, column } = locate(table, 0, heading)
    for (const row of table) row.splice(to, 0, ...row.splice(column, 1))
    teacher.order = header.filter((name) => name !== stamp)
    return undefined
  },
)

const sortRows = defineEdit('sort, with the last column', fc.tuple(fc.boolean()), (table, _, isWhole) => {
  const stamps = table.map((row) => row.at(-1) as string)
  table.push(...table.splice(1).reverse())
  if (isWhole || table.length === 2) return
  for (const [index, row] of table.entries()) row[row.length - 1] = stamps[index] as string
  return `${locate(table, 0, 'Student').letter}2`
})

const changeRows = defineEdit(
  'delete or copy a row',
  fc.tuple(anyRow, fc.boolean()),
  (table, _, pick, isDeleted) => {
    const { index, row, letter } = locate(table, pick, 'Student')
    if (isDeleted) table.splice(index, 1)
    else table.push(row)
    return `${letter}${table.length + Number(isDeleted)}`
  },
)

export const anyEdit = fc.oneof(
  { arbitrary: typeGrade, weight: 4 },
  { arbitrary: typeText, weight: 3 },
  { arbitrary: removeColumn, weight: 2 },
  typeNonsense,
  moveColumn,
  sortRows,
  changeRows,
)
