import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'
import { failing, passing, readCsv } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

const echo = '0.1 Echo What You Are Sent'
const readRows = (cwd: string, file: string) =>
  readCsv(cwd, 'class-report', file).map((row) => Object.values(row).join())

async function runClass(cwd: string, args: string) {
  const { code, stdout, stderr } = await runWorkbench(`class ${args}`, { cwd })
  expect(code, stderr).toBe(0)
  return collapseWhitespace(`${stdout}\n${stderr}`)
}

it('gives Canvas only the grades that it measured, until the absent learner submits', async () => {
  const cwd = createTempDir({
    'week1/ada_1_9_0.1.ts': passing,
    'week1/bob_2_9_0.1.ts': failing,
    'week1/di_4_9_0.1.ts': '',
    'week2/cy_3_9_1.1.ts': failing,
    'late/cy_LATE_3_10_0.1.ts': passing,
  })
  await runClass(cwd, 'week1 --task 0.1')
  const output = await runClass(cwd, 'week2 --task 1.1')
  expect(output).toContain('left blank 0.1: cy 1.1: ada, bob and di')
  expect(output).toContain('Import into Canvas: canvas-0.1.csv and canvas-1.1.csv')
  expect(readCsv(cwd, 'class-report/gradebook.csv')[2]).toMatchObject({ [echo]: '', 'Final Points': '' })
  expect(readCsv(cwd, 'class-report/canvas-0.1.csv')).toEqual([
    { Student: 'ada', ID: '1', Section: '', [echo]: '1' },
    { Student: 'bob', ID: '2', Section: '', [echo]: '0' },
  ])
  expect(readRows(cwd, 'canvas-1.1.csv')).toEqual(['cy,3,,0'])
  await runClass(cwd, 'late --task 0.1')
  expect(readRows(cwd, 'canvas-0.1.csv')).toEqual(['ada,1,,1', 'bob,2,,0', 'cy,3,,1'])
})

it('gives Canvas the typed grades and IDs, but not a cleared grade', async () => {
  const cwd = createTempDir({ 'week1/ada.ts': passing, 'week1/bob.ts': '', 'week2/cy/.keep': '' })
  await runClass(cwd, 'week1 --task 0.1')
  await runClass(cwd, 'week2 --task 1.1')
  const file = join(cwd, 'class-report/gradebook.csv')
  const edits = [{ [echo]: '' }, { [echo]: 'EX' }, { [echo]: '0', ID: '33' }]
  writeFileSync(file, papaparse.unparse(readCsv(file).map((row, index) => ({ ...row, ...edits[index] }))))
  expect(await runClass(cwd, 'week2 --task 1.1')).not.toContain('0.1: cy')
  expect(readRows(cwd, 'canvas-0.1.csv')).toEqual(['bob,,,EX', 'cy,33,,0'])
  expect(readRows(cwd, 'canvas-1.1.csv')).toEqual(['cy,33,,0'])
})

it('gives Canvas a possible namesake only with an ID', async () => {
  const cwd = createTempDir({ 'in/Ada Lee/.keep': '', 'in/Ada Lee 2/.keep': '', 'in/Bob Ng/.keep': '' })
  expect(await runClass(cwd, 'in --task 0.1')).toContain('Canvas leave out Ada Lee and Ada Lee 2,')
  expect(readRows(cwd, 'canvas-0.1.csv')).toEqual(['Bob Ng,,,0'])
  const file = join(cwd, 'class-report/gradebook.csv')
  writeFileSync(file, readFileSync(file, 'utf8').replace('Ada Lee 2,,', 'Ada Lee 2,22,'))
  expect(await runClass(cwd, 'in --task 0.1')).toContain('Canvas leave out Ada Lee,')
  expect(readRows(cwd, 'canvas-0.1.csv')).toEqual(['Ada Lee 2,22,,0', 'Bob Ng,,,0'])
})

it('keeps a copy of each edited CSV file, and of no other', async () => {
  const cwd = createTempDir({ 'week1/ada_1_9_0.1.ts': '', 'late/bob_2_9_notes.pdf': '%PDF' })
  const readCopies = () => globSync(join(cwd, 'class-report/edited-*')).map((file) => readFileSync(file))
  await runClass(cwd, 'week1 --task 0.1')
  await runClass(cwd, 'late --task 0.1')
  expect(readCopies()).toEqual([])
  const files = ['canvas-0.1.csv', 'grades.csv', 'attempts.csv', 'skipped.csv']
  // A spreadsheet may save in a legacy encoding.
  const edit = Buffer.from('Zoë,7', 'latin1')
  for (const file of files) writeFileSync(join(cwd, 'class-report', file), edit)
  const output = await runClass(cwd, 'late --task 0.1')
  for (const file of files) expect(output).toContain(`${file} may have your edits`)
  expect(readCopies()).toEqual([edit, edit, edit, edit])
  expect(readCsv(cwd, 'class-report/grades.csv').map(({ learner }) => learner)).toEqual(['ada', 'bob'])
})

it('writes the files for Canvas after a merge, and none in a shard', async () => {
  const cwd = createTempDir({ 'week1/ada_1_9_0.1.ts': passing, 'week2/cy_3_9_1.1.ts': failing })
  for (const week of ['week1 --task 0.1', 'week2 --task 1.1'])
    for (const part of [1, 2]) await runClass(cwd, `${week} --seed 7 --shard ${part}/2 --report s${part}`)
  await runClass(cwd, 'merge s1 s2')
  expect(readRows(cwd, 'canvas-0.1.csv')).toEqual(['ada,1,,1'])
  expect(readRows(cwd, 'canvas-1.1.csv')).toEqual(['cy,3,,0'])
  expect(existsSync(join(cwd, 's1/canvas-0.1.csv'))).toBe(false)
})

it("leaves an absent learner's grade to Moodle, and lists the zeros that Moodle 5.3 ignores", async () => {
  const header = 'Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade)'
  const cwd = createTempDir({
    'week1/Ada L_101_assignsubmission_file/0.1.ts': passing,
    'week2/Cy N_203_assignsubmission_file/1.1.ts': failing,
    'week1.csv': `${header}\nParticipant 101,Ada L,ada@x.edu,,1,-\nParticipant 103,Cy N,cy@x.edu,1,1,-`,
    'week2.csv': `${header}\nParticipant 201,Ada L,ada@x.edu,,1,-\nParticipant 203,Cy N,cy@x.edu,,1,-`,
  })
  const first = await runClass(cwd, 'week1 --task 0.1 --worksheet week1.csv')
  expect(first).toContain('left blank in moodle-1-week1.csv: Cy N.')
  expect(first).not.toContain('Moodle 5.3')
  const second = await runClass(cwd, 'week2 --task 1.1 --worksheet week2.csv')
  expect(second).toContain('import moodle-2-week2.csv, you may have to enter 0 by hand for Cy N.')
  expect(readRows(cwd, 'moodle-1-week1.csv')).toEqual(['Participant 101,1,', 'Participant 103,,'])
  expect(readRows(cwd, 'moodle-2-week2.csv')).toEqual(['Participant 201,,', 'Participant 203,0,'])
  expect(existsSync(join(cwd, 'class-report/canvas-0.1.csv'))).toBe(false)
})
