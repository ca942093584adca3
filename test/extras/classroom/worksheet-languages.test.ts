import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { expect, it } from 'vitest'
import { readWorksheet } from '../../../lib/extras/classroom/intake/worksheet.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { moodleLanguages } from './moodle-languages.ts'

const options = ['identity', 'deadlines', 'group', 'workflow', 'marker', 'scale', 'texts', 'graded', 'alone']
const date = (day: number) => `Δευτέρα, ${day} Ιανουαρίου 2026, 09:00`

/** Lays out a worksheet as Moodle's mod/assign/gradingtable.php does. Each column is a heading and three cells. */
function createColumns(strings: string, chosen: string[]) {
  const [
    id,
    name,
    email,
    status,
    group,
    marker,
    grade,
    max,
    scale,
    open,
    submitted,
    modified,
    prefix,
    yes,
    point,
  ] = strings.split('|')
  const has = (option: string) => chosen.includes(option)
  const add = (option: string, ...columns: (string | undefined)[][]) => (has(option) ? columns : [])
  const fill = (heading?: string, cell?: string) => [heading, cell, cell, cell]
  const grades = has('scale') ? ['B', 'A', 'B'] : [`12${point}50`, `0${point}00`, `3${point}00`]
  return [
    [id, `${prefix}101`, `${prefix}102`, `${prefix}103`],
    [name, 'ada@home', 'Bob', 'Cy'],
    ...add('identity', ['i1', 's1', 's2', 's3']),
    [email, 'a@x', 'b@x', 'c@x'],
    ...add('identity', fill('i2', 'Physics'), fill('i3', ''), fill('i4', '5551234')),
    fill(status, 'Submitted'),
    ...add('deadlines', fill('d1', date(1)), fill('d2', date(9)), ['d3', date(9), '', '']),
    ...add('group', [group, 'Team 1', 'Team 1', 'Team 2']),
    ...add('marker', fill(marker, 'Grace Hopper')),
    has('graded') ? [grade, ...grades] : fill(grade, ''),
    has('scale') ? fill(scale, 'B\nA') : fill(max, `12${point}50`),
    ...(has('workflow') || has('marker') ? [fill('w', 'In marking')] : []),
    fill(open, yes),
    [submitted, date(2), date(2), date(3)],
    ...add('texts', ['t', '-', 'b@y', '']),
    fill(modified, has('graded') ? date(5) : '-'),
    ...add('texts', fill('f', '-')),
  ]
}

function read(columns: (string | undefined)[][], learners = 3, folder = createTempDir({})) {
  const rows = Array.from({ length: learners + 1 }, (_, row) => columns.map((column) => column[row]))
  writeFileSync(join(folder, 'sheet.csv'), papaparse.unparse(rows))
  return readWorksheet(join(folder, 'sheet.csv'))
}

function expectColumns(strings: string, choices: string[][]) {
  const folder = createTempDir({})
  const words = strings.split('|')
  for (const chosen of choices) {
    const has = (option: string) => chosen.includes(option)
    const readSheet = () => read(createColumns(strings, chosen), has('alone') ? 1 : 3, folder)
    // One row can't show whether the column before the grade is a marker, a group or a status.
    const hasDepartment = has('identity') && !has('deadlines')
    const hasRivals = has('marker') ? has('group') || hasDepartment : has('workflow') && hasDepartment
    const isAmbiguous = has('alone') && hasRivals
    if (isAmbiguous && strings !== moodleLanguages.en) {
      expect(readSheet, chosen.join()).toThrow(/"Group" column could be .* English/)
      continue
    }
    const { headings, maxGrade, participants } = readSheet()
    expect({ headings, maxGrade, ...participants[0] }, chosen.join()).toMatchObject({
      headings: [words[0], words[6], words[11]],
      maxGrade: has('scale') ? undefined : 12.5,
      id: '101',
      identifier: `${words[12]}101`,
      name: 'ada@home',
      email: 'a@x',
      modified: has('graded') ? date(5) : '',
      ...(has('group') && { groups: ['Team 1'] }),
      ...(!has('group') && !has('identity') && !has('marker') && { groups: [] }),
    })
  }
}

it.each(Object.entries(moodleLanguages))('reads worksheets in %s', (_, strings) => {
  const pairs = options.flatMap((option) => [[option], [option, 'group']])
  expectColumns(strings, [[], ...pairs, options.slice(0, -1)])
})

it('reads every combination of optional columns', () => {
  const subsets = options.reduce<string[][]>(
    (sets, option) => sets.flatMap((set) => [set, [...set, option]]),
    [[]],
  )
  expectColumns(moodleLanguages.el, subsets)
})

it('names the columns that could be the email address', () => {
  const columns = createColumns(moodleLanguages.ru, []).toSpliced(2, 0, ['Логин', '1@y', '2@y', '3@y'])
  expect(() => read(columns)).toThrow(
    'could be "Логин" or "Адрес электронной почты". Switch Moodle to English',
  )
})

it('rejects a translated worksheet whose grade was moved', () => {
  const columns = createColumns(moodleLanguages.ru, ['group'])
  expect(() => read([...columns.toSpliced(5, 1), columns[5] ?? []])).toThrow('English')
})

it('says why an anonymous worksheet is unusable', () => {
  expect(() => read(createColumns(moodleLanguages.ja, []).toSpliced(1, 2))).toThrow('anonymous')
})

it('keeps marks of text direction, and dates in other digits', () => {
  const columns = createColumns(moodleLanguages.ar.replace('|المشارك|', '|المشارك\u200F |'), [])
  columns.at(-1)?.splice(1, 1, '٥ يناير ٢٠٢٦، ٠٩:٠٠')
  expect(read(columns).participants[0]).toMatchObject({
    id: '101',
    identifier: 'المشارك\u200F 101',
    modified: '٥ يناير ٢٠٢٦، ٠٩:٠٠',
  })
})

it('reads a worksheet whose maximum was lowered below a grade', () => {
  const columns = createColumns(moodleLanguages.de, ['graded']).map((column) =>
    column.slice(1).every((cell) => cell === '12,50') ? [column[0], '10,00', '10,00', '10,00'] : column,
  )
  expect(read(columns).maxGrade).toBe(10)
})
