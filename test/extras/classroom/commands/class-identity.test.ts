// The names follow Moodle's mod/assign/classes/downloader.php and gradingtable.php, Canvas's lib/content_zipper.rb, and
// Classroom 50's cli/gh-teacher/internal/download/download.go.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { describe, expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'
import { passing, readCsv } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

// These need no worker: the stub earns 0, and an empty program has no grade.
const stub = readFileSync(join(import.meta.dirname, '../../../../exercises/0-warm-up/1-echo/stub.ts'), 'utf8')
const empty = ''

/** Each learner is "ID,name" or "ID,name,group". */
function worksheet(...learners: string[]) {
  const rows = learners.map((learner) => {
    const [id, name = '', ...group] = learner.split(',')
    return [`Participant ${id}`, name, `${name}@example.edu`, 'Submitted', ...group, '', '1.00', '-', 'Good']
  })
  const group = rows[0]?.length === 9 ? ['Group'] : []
  const last = ['Grade', 'Maximum grade', 'Last modified (grade)', 'Feedback comments']
  return papaparse.unparse([
    ['Identifier', 'Full name', 'Email address', 'Status', ...group, ...last],
    ...rows,
  ])
}

function createClass(files: Record<string, string>) {
  const cwd = createTempDir(files)
  const run = (args: string) => {
    const options = `${args.startsWith('merge') ? '' : ' --seed 7'}${args.includes('--report') ? '' : ' --report out'}`
    return runWorkbench(`class ${args}${options}`, { cwd })
  }
  const gradebook = join(cwd, 'out/gradebook.csv')
  return {
    cwd,
    async grade(...commands: string[]) {
      let stderr = ''
      for (const args of commands) {
        const result = await run(args)
        expect(result.code, result.stderr).toBe(0)
        stderr = result.stderr
      }
      return stderr
    },
    async expectRefusal(args: string, cause: string) {
      const before = readTree(cwd)
      expect(await run(args)).toMatchObject({ code: 2, stderr: expect.stringContaining(cause) })
      expect(readTree(cwd)).toEqual(before)
    },
    /** Each row's name, ID and grades. */
    rows: () =>
      readCsv(gradebook).map((row) =>
        Object.entries(row)
          .flatMap(([heading, cell]) => (/^(Student|ID|\d.*)$/.test(heading) ? cell : []))
          .join(),
      ),
    note: (name: string) => readCsv(cwd, 'out/grades.csv').findLast(({ learner }) => learner === name)?.note,
    type(name: string, grade: string) {
      const rows = readCsv(gradebook).map((row) =>
        row.Student === name ? { ...row, '0.1 Echo What You Are Sent': grade } : row,
      )
      writeFileSync(gradebook, papaparse.unparse(rows))
    },
  }
}

describe("Moodle's groups", () => {
  // Each group's ID is the participant ID of a learner in the other group.
  const term = {
    'teams/Team A_5_assignsubmission_file/0.1.ts': empty,
    'teams/Team B_6_assignsubmission_file/0.1.ts': stub,
    'teams.csv': worksheet('5,Bob,Team B', '6,Ada,Team A', '7,Cy,Team A'),
    'solo/Ada_11_assignsubmission_file/1.1.ts': empty,
    'solo.csv': worksheet('11,Ada', '12,Bob', '13,Cy'),
  }

  it("gives a group's pass to its members, whatever characters its name has", async () => {
    const { grade, rows } = createClass({
      ...term,
      'teams/Team A_5_assignsubmission_file/0.1.ts': stub,
      'teams/Ramp;D 12 x_8_assignsubmission_file/0.1.ts': passing,
      'teams.csv': worksheet('5,Bob,R&D: 1/2_x', '6,Ada,Team A', '7,Cy,R&D: 1/2_x', '8,Di,Team B'),
    })
    await grade('teams --task 0.1 --worksheet teams.csv')
    expect(rows()).toEqual(['Ada,6,0', 'Bob,5,1', 'Cy,7,1', 'Di,8,0'])
  })

  it.each([
    ['at once', ['teams --task 0.1 --worksheet teams.csv', 'solo --task 1.1 --worksheet solo.csv']],
    ['in a later run', ['teams --task 0.1', 'solo --task 1.1 --worksheet solo.csv teams.csv']],
    [
      'in a merge',
      [
        'solo --task 1.1 --worksheet solo.csv',
        'teams --task 0.1 --shard 1/2 --report s1',
        'teams --task 0.1 --shard 2/2 --report s2',
        'merge s1 s2 --worksheet teams.csv',
      ],
    ],
  ])('finds the members if the worksheet comes %s', async (_, commands) => {
    const { grade, rows } = createClass(term)
    await grade(...commands)
    expect(rows()).toEqual(['Ada,11,,', 'Bob,5,0,', 'Cy,7,,'])
  })

  it("never reads a group's ID as a participant's", async () => {
    const { grade, expectRefusal, rows } = createClass({
      ...term,
      'teams.csv': worksheet('21,Ada,Team A', '22,Bob,Team B'),
      'first/Bob_5_assignsubmission_file/0.1.ts': stub,
      'first.csv': worksheet('5,Bob', '6,Ada'),
    })
    await grade('first --task 0.1')
    await expectRefusal('teams --task 0.1', 'have the same Moodle ID')
    await expectRefusal('teams --task 0.1 --worksheet first.csv', 'have the same Moodle ID')
    await grade('teams --task 0.1 --worksheet first.csv teams.csv')
    expect(rows()).toEqual(['Ada,21,', 'Bob,22,0'])
  })

  it("takes each week's groups from that week's worksheet", async () => {
    const { grade, expectRefusal, rows, note } = createClass({
      ...term,
      'next/Team A_5_assignsubmission_file/1.1.ts': empty,
      'next.csv': worksheet('25,Bob,Team A', '26,Ada,Team B', '27,Cy,Team A'),
    })
    await grade('teams --task 0.1 --worksheet teams.csv')
    await expectRefusal('teams --task 1.1 --worksheet next.csv', 'give its folder a new name')
    await grade('next --task 1.1 --worksheet teams.csv')
    expect(rows()).toEqual(['Ada,6,,', 'Bob,5,0,', 'Cy,7,,', 'Team A,,,'])
    expect(note('Bob')).toContain('groups can change')
    await grade('next --task 1.1 --worksheet teams.csv next.csv')
    expect(rows()).toEqual(['Ada,6,,', 'Bob,25,0,', 'Cy,27,,'])
  })

  it('leaves a grade blank while the downloads of a worksheet disagree on a group', async () => {
    const original = worksheet('1,Ada,A', '2,Cy,C')
    const { cwd, grade, rows, note } = createClass({
      'in/A_5_assignsubmission_file/0.1.ts': stub,
      'w.csv': original,
    })
    const command = 'in --task 0.1 --worksheet w.csv'
    await grade(command)
    writeFileSync(join(cwd, 'w.csv'), worksheet('1,Ada,A', '2,Cy,A'))
    await grade(command)
    expect(rows()).toEqual(['Ada,1,0', 'Cy,2,'])
    expect(note('Cy')).toContain('was in C in an earlier download of w.csv, but in A in the latest')
    writeFileSync(join(cwd, 'w.csv'), original)
    await grade(command)
    expect(rows()).toEqual(['Ada,1,0'])
  })

  it("leaves a grade blank if a learner isn't in exactly one group", async () => {
    const { grade, rows, note } = createClass({
      'in/Default group_assignsubmission_file/0.1.ts': stub,
      'in/Twins_1_assignsubmission_file/0.1.ts': stub,
      'in/Twins_2_assignsubmission_file/0.1.ts': stub,
      'in.csv': worksheet('1,Ada,Default group', '2,Bob,Member of more than one group', '3,Cy,Twins'),
    })
    await grade('in --task 0.1 --worksheet in.csv')
    expect(rows()).toEqual(['Ada,1,', 'Bob,2,', 'Cy,3,', 'Default group,,0', 'Twins,,0', 'Twins #2,,0'])
    expect(note('Ada')).toContain('in no group, or in several')
    expect(note('Cy')).toContain('2 submissions in in')
  })

  it("doesn't lose a grade that was typed into a group's row", async () => {
    const { grade, expectRefusal, rows, type } = createClass(term)
    await grade('teams --task 0.1')
    type('Team A', '0.5')
    await expectRefusal('teams --task 0.1 --worksheet teams.csv', 'you typed "0.5"')
    type('Team A', '')
    await grade('teams --task 0.1 --worksheet teams.csv')
    type('Ada', '0.5')
    await grade('solo --task 1.1 --worksheet solo.csv')
    expect(rows()).toEqual(['Ada,11,0.5,', 'Bob,5,0,', 'Cy,7,,'])
  })

  it('still reads an export that has a folder for each member', async () => {
    const { grade, rows } = createClass({ ...term, 'old/Team A-Ada_6_assignsubmission_file_/0.1.ts': stub })
    await grade('old --task 0.1 --worksheet teams.csv', 'solo --task 1.1 --worksheet solo.csv')
    expect(rows()).toEqual(['Ada,11,0,'])
  })
})

it("asks for last week's worksheet before it gives a Moodle learner a second row", async () => {
  const { grade, expectRefusal } = createClass({
    'week1/Ada_1_assignsubmission_file/0.1.ts': empty,
    'week2/Ada_2_assignsubmission_file/0.1.ts': empty,
    '2.csv': worksheet('2,Ada'),
  })
  await grade('week1 --task 0.1')
  await expectRefusal('week2 --task 0.1 --worksheet 2.csv', "pass both assignments' grading worksheets")
})

it("gives each of Canvas's anonymous learners one row, in a report of their own", async () => {
  const { grade, expectRefusal, rows } = createClass({
    'in/anon_aB3dE_5501_0.1.ts': stub,
    'in/anon_aB3dE_5502_notes.txt': '',
    'in/anon_12345_5503_0.1.ts': stub,
    'late/LATE_anon_Zx9Qp_5504_0.1.ts': empty,
    'next/anon_Qq7Rr_5601_1.1.ts': empty,
    'named/ada_1_9_0.1.ts': empty,
  })
  await grade('in --task 0.1', 'late --task 0.1')
  expect(rows()).toEqual(['anon_12345,,0', 'anon_Zx9Qp,,', 'anon_aB3dE,,0'])
  await expectRefusal('next --task 1.1', 'anonymous IDs change')
  await expectRefusal('named --task 0.1', 'anonymous IDs change')
})

it.each([
  ['week1', 'week2'],
  ['cs-101-hw1_submissions_2026_01_05_T_09_00_00', 'week2'],
])("matches Classroom 50's repositories in %s and %s by username", async (first, second) => {
  const { grade, rows } = createClass({
    [`${first}/cs-101-hw1-ada/0.1.ts`]: empty,
    [`${first}/cs-101-hw1-x-hw2-ada/0.1.ts`]: stub,
    [`${first}/scores.csv`]: 'username\n',
    [`${second}/cs-101-hw2-ada/1.1.ts`]: empty,
    [`${second}/cs-101-hw2-x-hw2-ada/1.1.ts`]: empty,
  })
  await grade(`${first} --task 0.1`, `${second} --task 1.1 --assignment hw1 hw2`)
  expect(rows()).toEqual(['ada,,,', 'x-hw2-ada,,0,'])
})

// Moodle's mod/assign/feedback/offline/importgradeslib.php needs these three headings, and its lib/csvlib.class.php
// removes a byte order mark.
describe('the file for Moodle to import', () => {
  const header = '\uFEFFIdentifier,Grade,Last modified (grade)\n'
  const read = (cwd: string, name: string) => readFileSync(join(cwd, 'out', name), 'utf8')
  const term = {
    'teams/Team A_5_assignsubmission_file/0.1.ts': empty,
    'teams/Team B_6_assignsubmission_file/0.1.ts': stub,
    'teams.csv': worksheet('5,Bob,Team B', '6,Ada,Team A'),
    'solo/Bob_12_assignsubmission_file/1.1.ts': empty,
    'solo.csv': worksheet('11,Ada', '12,Bob'),
  }

  it("has its own assignment's points, and follows typed grades without --worksheet", async () => {
    const { cwd, grade, type } = createClass(term)
    await grade('teams --task 0.1 --worksheet teams.csv', 'solo --task 1.1 --worksheet solo.csv')
    expect(read(cwd, 'moodle-1-teams.csv')).toBe(`${header}Participant 5,0,\nParticipant 6,,\n`)
    expect(read(cwd, 'moodle-2-solo.csv')).toBe(`${header}Participant 11,,\nParticipant 12,,\n`)
    type('Ada', '0.5')
    type('Bob', '2')
    expect(await grade('solo --task 1.1 --shard 1/1 --report s1', 'merge s1')).toContain('grades above 1')
    expect(read(cwd, 'moodle-1-teams.csv')).toBe(`${header}Participant 5,,\nParticipant 6,0.5,\n`)
  })

  it("uses the site's language, and keeps the date of the last grade", async () => {
    const { cwd, grade } = createClass({
      'in/Ada_1_assignsubmission_file/0.1.ts': stub,
      'de.csv':
        'ID;Vollständiger Name;E-Mail-Adresse;Bewertung;Bestwertung;Zuletzt geändert (Abgabe);Zuletzt geändert (Bewertung)\n' +
        'Teilnehmer/in1;Ada;ada@example.edu;3,00;10,00;-;Montag, 5. Januar 2026, 09:00',
    })
    expect(await grade('in --task 0.1 --worksheet de.csv')).toContain(
      'add up to 1, but the maximum grade in de.csv is 10',
    )
    expect(read(cwd, 'moodle-1-de.csv')).toBe(
      '\uFEFFID,Bewertung,Zuletzt geändert (Bewertung)\nTeilnehmer/in1,0,"Montag, 5. Januar 2026, 09:00"\n',
    )
  })

  it("never overwrites a teacher's file, or an edit", async () => {
    const { cwd, grade, expectRefusal } = createClass({ ...term, 'out/moodle-2-solo.csv': 'mine' })
    await grade('teams --task 0.1 --worksheet teams.csv')
    await expectRefusal('solo --task 1.1 --worksheet solo.csv', 'moodle-2-solo.csv exists')
    writeFileSync(join(cwd, 'out/moodle-1-teams.csv'), 'edited')
    const [copy = ''] = /edited-\S+csv/.exec(await grade('teams --task 0.1')) ?? []
    expect(read(cwd, copy)).toBe('edited')
    expect(await grade('teams --task 0.1')).not.toContain('your edits')
  })
})
