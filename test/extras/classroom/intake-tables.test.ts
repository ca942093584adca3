import { join } from 'node:path'
import { expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { requireTask } from '../../../lib/course/track/resolve-task.ts'
import { readMapping } from '../../../lib/extras/classroom/intake/mapping.ts'
import { readWorksheet } from '../../../lib/extras/classroom/intake/worksheet.ts'
import { createTempDir } from '../../cli/workbench.ts'

const save = (text: string) => join(createTempDir({ 'table.csv': text }), 'table.csv')
const readEmails = (text: string) =>
  readWorksheet(save(text)).participants.map(({ id, email }) => [id, email])
const readMap = (text: string) =>
  readMapping(save(text), (name) => requireTask(loadTrack(), name, '.')).map(
    ({ learner, task, file }) => `${learner} ${task.number} ${file}`,
  )

it.each([
  [
    'reordered columns',
    'Maximum Grade,Email address,Identifier\n100.00,a@x,Participant 1\n100.00,b@x,Participant 2',
  ],
  ['capitals and semicolons', 'EMAIL ADDRESS;IDENTIFIER\nA@X;PARTICIPANT 1\nB@X;PARTICIPANT 2'],
  ['mixed line endings', 'Identifier,Email address\r\nParticipant 1,a@x\nParticipant 2,b@x\r'],
  [
    'a title and empty cells',
    'Week 1,,\n\nIdentifier,Email address,\n,,\nParticipant 1,a@x,\nParticipant 2,b@x',
  ],
  ['German headings', 'E-Mail-Adresse\tID\na@x\tTeilnehmer/in1\nb@x\tTeilnehmer/in2'],
  ['reordered Polish headings', 'Ocena,E-mail,Identyfikator\n1.00,a@x,Uczestnik 1\n1.00,b@x,Uczestnik 2'],
  ['Polish headings', 'Identyfikator,E-mail\nUczestnik 1,a@x\nUczestnik 2,b@x'],
])('reads a worksheet with %s', (_, text) => {
  expect(readEmails(text)).toEqual([
    ['1', 'a@x'],
    ['2', 'b@x'],
  ])
})

it.each([
  ['100.00', 100],
  ['12,5', 12.5],
  ['1.00E+02', 100],
  ['１００', 100],
  ['', undefined],
  ['Pass', undefined],
])('reads the maximum grade "%s"', (cell, expected) => {
  const text = `Identifier;Email address;Maximum Grade\nParticipant 1;a@x;${cell}`
  expect(readWorksheet(save(text)).maxGrade).toBe(expected)
})

it('finds the date of a grade under a heading with full-width parentheses', () => {
  const text = 'Identifier,Email address,Grade,Last modified （grade）\nParticipant 1,a@x,,Monday'
  expect(readWorksheet(save(text)).participants[0]?.modified).toBe('Monday')
})

it.each([
  ['', "it's empty"],
  ['Identifier,Email address\n,\n', 'it lists no learners'],
  ['Identifier,Full name\nParticipant 1,a@gmail.com', 'expected a header'],
  ['Ocena,E-mail\n100.00,a@x', 'row 2 has "100.00" under "Ocena"'],
  ['Identifier,Email address\n\nParticipant 1,', 'row 3 has "" under "Email address"'],
  ['Identifier,Email address\nParticipant 1,a@x\nParticipant 1,b@x', 'and so does an earlier row'],
])('rejects the worksheet %j', (text, cause) => {
  expect(() => readEmails(text)).toThrow(cause)
})

it.each([
  'ada,0.1,ada/a.js',
  'ada,0.1,ada/a.js,,\n,,,,',
  'learner,task,file,\r\nada,0.1,ada/a.js,\n',
  'Week 1\nTask;File;Learner;Remarks\n0.1;ada/a.js;ada;checked',
])('reads the map %j', (text) => {
  expect(readMap(text)).toEqual(['ada 0.1 ada/a.js'])
})

it.each([
  ['ada,0.1,ada/a,b.js', /Row 1 .* add a header/],
  ['bob,0.1\nada,0.1,ada/a.js', /Row 1 .* Expected a row like/],
  ['learner,task,file\nada,9.9,ada/a.js', /Row 2 .*"ada,9.9,ada\/a.js"/],
  ['jos\uFFFD,0.1,a.js', /isn't UTF-8/],
])('rejects the map %j', (text, cause) => {
  expect(() => readMap(text)).toThrow(cause)
})
