// Finds the columns of a grading worksheet. Moodle translates the headings, but writes the columns in this order:
// identifier, name, identity fields, status, [three dates], [group], [marker], grade, [maximum or scale], [workflow state],
// whether the grade can change, date of the submission, [online text], date of the grade, [feedback].

/** `cells` has one cell for each learner. */
export type Column = { heading: string; cells: string[] }
export type WorksheetColumns = Partial<
  Record<'id' | 'name' | 'email' | 'group' | 'grade' | 'maximum' | 'modified', Column | undefined>
>
/** Returns the only candidate, if any, for the column whose English heading is `role`. Throws if there are several. */
export type ChooseColumn = (role: string, candidates: Column[]) => Column | undefined

export const isAddress = (cell: string): boolean => /^\S+@\S+$/.test(cell)
/** Moodle's "-" for no date may have an apostrophe, which stops a spreadsheet from reading it as a formula. */
export const isDash = (cell: string): boolean => /^['\s]*-$/.test(cell)
/** Each language has its own decimal separator, and Moodle doesn't group thousands. */
export const parseDecimal = (cell: string): number =>
  Number(cell.normalize('NFKC').replace(/(?<=\d)\p{P}(?=\d+$)/u, '.'))

/** A day, a year, an hour and a minute, in any script. */
const isDate = (cell: string): boolean => (cell.match(/\p{Nd}+/gu)?.length ?? 0) >= 4
const hasDates = ({ cells }: Column): boolean => cells.every((cell) => isDash(cell) || isDate(cell))
const hasWords = ({ cells }: Column): boolean => cells.every((cell) => /\p{L}/u.test(cell))
const toKey = ({ heading }: Column): string => heading.normalize('NFKC').toLowerCase()

export function findColumns(columns: Column[], choose: ChooseColumn): WorksheetColumns {
  const find = (heading: RegExp): Column | undefined => columns.find((column) => heading.test(toKey(column)))
  const isEnglish = find(/^identifier$/) && find(/^(grade|email address)$/)
  const numbered = columns.filter(({ cells }) =>
    cells.every((cell) => /^\p{L}[^\d@]*\d+[^\d@]*$/u.test(cell)),
  )
  const [first, second] = columns
  const id = find(/^identifier$/) ?? narrowTo('Identifier', numbered, (column) => column === first) ?? first
  const name = find(/^(full )?name$/) ?? (id === first && second !== find(/mail/) ? second : undefined)
  if (isEnglish)
    return {
      id: id && { ...id, heading: 'Identifier' },
      name: find(/^(full )?name$/) ?? (columns[2] === find(/mail/) ? name : undefined),
      email: find(/mail/),
      group: find(/^group$/),
      grade: find(/^grade$/) && { heading: 'Grade', cells: [] },
      maximum: find(/^maximum grade$/),
      modified: { heading: 'Last modified (grade)', cells: find(/^last modified \(grade\)$/)?.cells ?? [] },
    }

  const gradeIndex = columns.findLastIndex((_, index) => startsWithGrade(columns.slice(index, index + 5)))
  const leading = gradeIndex < 0 ? columns : columns.slice(0, gradeIndex)
  // Learners choose their names, so a name that looks like an address must not be taken for one.
  const addresses = leading.filter((column) => column !== name && column.cells.some(isAddress))
  const distinct = new Map(addresses.map((column) => [column.cells.join().toLowerCase(), column]))
  const email =
    find(/mail/) ?? narrowTo('Email address', [...distinct.values()], (c) => c.cells.every(isAddress))
  const [grade, maximum, ...trailing] = gradeIndex < 0 ? [] : columns.slice(gradeIndex)
  if (!email) return { id }
  // Without the grade's place, any column of words could hold the groups.
  const words = leading.filter((column) => ![id, name, email].includes(column) && hasWords(column))
  if (!grade) return { id, name, email, group: choose('Group', words) }

  const dates = trailing.filter(hasDates)
  const [submitted, ...later] = dates
  const named = dates.filter((column) => toKey(column).endsWith(`(${toKey(grade)})`))
  // Online text and feedback can be "-" too, but the two dates have similar headings.
  const modified = narrowTo('Last modified (grade)', named.length > 0 ? named : later, ({ heading }) =>
    heading.startsWith(submitted?.heading.slice(0, 2) ?? ''),
  )
  const hasWorkflow = trailing.findIndex(hasDates) === 2
  const groups = listGroupCandidates(leading.slice(leading.indexOf(email) + 1), hasWorkflow)
  const group = choose(
    'Group',
    groups.length > 1 ? groups.filter((c) => submitTogether(c, submitted)) : groups,
  )
  return { id, name, email, group, grade, maximum, modified }

  function narrowTo(
    role: string,
    candidates: Column[],
    isLikely: (column: Column) => boolean,
  ): Column | undefined {
    return choose(role, candidates.some(isLikely) ? candidates.filter(isLikely) : candidates)
  }
}

/** Whether these columns are the grade, its maximum or scale, up to two columns of words, and a date. */
function startsWithGrade([grade, limit, ...rest]: Column[]): boolean {
  if (!grade || !limit || hasDates(limit) || new Set(limit.cells).size > 1) return false
  const [text = ''] = limit.cells
  // A grade can exceed a maximum that was lowered later.
  const fits = (cell: string): boolean =>
    hasWords(limit) || text.includes('\n')
      ? text.includes(cell)
      : !Number.isNaN(parseDecimal(cell) + parseDecimal(text))
  const date = rest.findIndex(hasDates)
  return text !== '' && grade.cells.every(fits) && date >= 0 && rest.slice(0, date).every(hasWords)
}

/**
 * `columns` lie between the email address and the grade. A department and a status look like a status and a group, so a
 * candidate may be no group at all. It has an effect only if the folders of an export are named after its cells.
 */
function listGroupCandidates(columns: Column[], hasWorkflow: boolean): Column[] {
  const isDeadline = ({ cells }: Column): boolean => cells.every((cell) => cell === '' || isDate(cell))
  return columns.slice(hasWorkflow ? -2 : -1).filter((column) => {
    const end = columns.indexOf(column)
    const followsStatus = columns.slice(0, end).some(hasWords)
    return followsStatus && !column.cells.includes('') && !columns.slice(end - 1, end + 1).every(isDeadline)
  })
}

/** A group's members share the date of its submission, unlike the learners who have one status or one marker. */
function submitTogether(group: Column, submitted: Column | undefined): boolean {
  const rows = (submitted?.cells ?? []).flatMap((date, row) =>
    isDate(date) ? { date, name: group.cells[row] } : [],
  )
  const dates = new Map(rows.map(({ name, date }) => [name, date]))
  return rows.every(({ name, date }) => dates.get(name) === date)
}
