import { appendFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'
import { failing, listAttemptFiles, passing, readCsv } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

const runClass = (cwd: string, args: string) => runWorkbench(['class', ...args.split(' ')], { cwd })
/** Leaves out the last column, which records what we wrote. */
const readGradebook = (cwd: string) =>
  readCsv(cwd, 'class-report/gradebook.csv').map((row) => Object.values(row).slice(0, -1).join())

it('gives points for a pass, 0 for a failure or no program, and a blank for no grade', async () => {
  const cwd = createTempDir({
    'in/ada_LATE_1_9_a.ts': passing,
    'in/bob_2_9_a.ts': failing,
    'in/cy_3_9_a.ts': '',
    'moodle/Di_4_assignsubmission_file_/.DS_Store': '',
  })
  await runClass(cwd, 'in --task 0.1 --points 0.1=2.5')
  await runClass(cwd, 'moodle --task 0.1')
  expect(readGradebook(cwd)).toEqual(['Di,4,,0,0,', 'ada,1,,2.5,2.5,task 0.1', 'bob,2,,0,0,', 'cy,3,,,,'])
})

it("doesn't take an ID from a file name that imitates a classmate's", async () => {
  const cwd = createTempDir({ 'in/Eve_99_assignsubmission_file_Ada_12_assignsubmission_file_0.1.ts': '' })
  await runClass(cwd, 'in --task 0.1')
  expect(readCsv(cwd, 'class-report/gradebook.csv')).toMatchObject([{ ID: '' }])
})

it.each([
  ['directly', ['week2 --task 1.1', 'moodle2 --task 1.1 --worksheet 1.csv 2.csv']],
  [
    'by merging',
    [
      'week2 --task 1.1 --seed 7 --shard 1/1 --report s1',
      'moodle2 --task 1.1 --seed 7 --shard 1/1 --report s1',
      'merge s1 --worksheet 1.csv 2.csv',
    ],
  ],
])("adds next week's task %s, and keeps namesakes apart", async (_, commands) => {
  const cwd = createTempDir({
    'week1/kim_LATE_1_9_a.ts': passing,
    'week1/lee_3_9_a.ts': '',
    'moodle1/Mo_5_assignsubmission_file_a.ts': '',
    'week2/kim_1_9_a.txt': '',
    'week2/kim_2_9_a.ts': '',
    'week2/lee_4_9_a.ts': '',
    'moodle2/Mo_6_assignsubmission_file_a.ts': '',
    '1.csv': 'Identifier,Full name,Email address\nParticipant 5,Mo,mo@example.edu',
    '2.csv': 'Identifier,Full name,Email address\nParticipant 6,Mo,Mo@example.edu',
  })
  await runClass(cwd, 'week1 --task 0.1 --points 0.1=10')
  await runClass(cwd, 'moodle1 --task 0.1')
  for (const command of [...commands, ...commands]) expect((await runClass(cwd, command)).code).toBe(0)
  expect(readGradebook(cwd)).toEqual([
    'Mo,6,,,,,',
    'kim (1),1,,10,,,task 0.1',
    'kim (2),2,,,,,',
    'lee (3),3,,,,,',
    'lee (4),4,,,,,',
  ])
})

it("keeps last week's grade, but not when its record was edited", async () => {
  const cwd = createTempDir({ 'in/ada/0.1.ts': passing })
  await runClass(cwd, 'in')
  const [file = ''] = listAttemptFiles(join(cwd, 'class-report'))
  await runClass(cwd, 'in --task 1.1')
  expect(readGradebook(cwd)).toEqual(['ada,,,1,0,1,'])
  appendFileSync(file, ' ')
  expect((await runClass(cwd, 'in --task 1.1')).code).toBe(3)
  expect(readGradebook(cwd)).toEqual(['ada,,,,0,,'])
})

it.each([
  ['week2', 'task-already-graded'],
  ['week2 --task 1.1 --seed 7 --shard 1/2', 'report-in-use'],
  ['week1 --points 0.1=-1', 'no-points'],
  ['week1 --points 1.2=1', 'points-without-task'],
])('after week 1, class %s fails with %s', async (args, errorCode) => {
  const cwd = createTempDir({ 'week1/ada/0.1.ts': '', 'week2/bob/0.1.ts': '', 'week2/bob/1.1.ts': '' })
  await runClass(cwd, 'week1')
  await expectUsageError(['class', ...args.split(' ')], errorCode, cwd)
})

it('loses no grade to late work, a forgotten seed, or a leftover file in an export of the same name', async () => {
  const cwd = createTempDir({
    'in/ada_1_9_0.1.ts': passing,
    'in/cy_3_9_0.1.ts.txt': '',
    'late/bob_LATE_2_9_0.1.ts': passing,
  })
  await runClass(cwd, 'in --task 0.1 --seed 7')
  await runClass(cwd, 'in --task 0.1')
  renameSync(join(cwd, 'in/ada_1_9_0.1.ts'), join(cwd, 'in/ada_1_9_1.1.ts'))
  writeFileSync(join(cwd, 'in/cy_3_9_0.1.ts'), '')
  await runClass(cwd, 'in --seed 7')
  await runClass(cwd, 'late --task 0.1 --seed 7')
  expect(readGradebook(cwd)).toEqual(['ada,1,,1,0,1,', 'bob,2,,1,,,task 0.1', 'cy,3,,,0,,'])
  for (const folder of ['late', 'in']) {
    await runClass(cwd, `${folder} --task 0.1 --seed 7`)
    expect(readGradebook(cwd)).toHaveLength(3)
  }
})

it.each([
  [
    'a Moodle name with a new ID',
    'Mo_5_assignsubmission_file_a.ts',
    'Mo_6_assignsubmission_file_a.ts',
    '1.1',
  ],
  [
    'a Moodle ID with a new name',
    'Mo_5_assignsubmission_file_a.ts',
    'Di_5_assignsubmission_file_a.ts',
    '1.1',
  ],
  ['a known name without an ID', 'ada_1_9_a.ts', 'ada/a.ts', '0.1'],
])('stops at %s, and changes nothing', async (_, first, second, task) => {
  const cwd = createTempDir({ [`week1/${first}`]: '', [`week2/${second}`]: '' })
  await runClass(cwd, 'week1 --task 0.1')
  const before = readTree(cwd)
  await expectUsageError(['class', 'week2', '--task', task], 'ambiguous-learner', cwd)
  expect(readTree(cwd)).toEqual(before)
})

it.each([
  ['one ID with two names', { 'in/eve_1_8_a.ts': '' }, '--naming canvas', 'ambiguous-learner'],
  [
    'a shared name in --map',
    { 'in/ada_2_8_a.ts': '', 'x.csv': 'ada,0.1,ada_2_8_a.ts' },
    '--map x.csv',
    'ambiguous-learner',
  ],
  [
    'a worksheet without addresses',
    { 'x.csv': 'Identifier,Full name\nParticipant 5,mo@x' },
    '--worksheet x.csv',
    'no-worksheet',
  ],
  [
    'a shared address',
    { 'x.csv': 'Identifier,Email address\n5,mo@x\n6,mo@x' },
    '--worksheet x.csv',
    'no-worksheet',
  ],
  [
    'a report in an unknown format',
    { 'class-report/class.json': '{"format":"gossip-workbench-class/2"}' },
    '',
    'unreadable-report',
  ],
])('rejects %s, and changes nothing', async (_, files, options, errorCode) => {
  const cwd = createTempDir({ 'in/ada_1_9_a.ts': '', ...files })
  const before = readTree(cwd)
  await expectUsageError(`class in --task 0.1 ${options}`, errorCode, cwd)
  expect(readTree(cwd)).toEqual(before)
})

it('lists every attempt, and counts only the latest seed for the same files', async () => {
  const cwd = createTempDir({ 'in/ada.ts': failing, 'late/ada.ts': failing })
  for (const args of ['in --seed 1', 'late --seed 2', 'in --seed 3'])
    await runClass(cwd, `${args} --task 0.1`)
  const attempts = readCsv(cwd, 'class-report/attempts.csv').map(
    ({ folder, seed, counts }) => `${folder} ${seed} ${counts}`,
  )
  expect(attempts.sort()).toEqual(['in 1 no', 'in 3 yes', 'late 2 no'])
})

it("doesn't let a failure count in place of a lost attempt", async () => {
  const cwd = createTempDir({ 'in/ada.ts': passing })
  await runClass(cwd, 'in --task 0.1')
  const [pass = ''] = listAttemptFiles(join(cwd, 'class-report'))
  writeFileSync(join(cwd, 'in/ada.ts'), failing)
  rmSync(pass)
  expect((await runClass(cwd, 'in --task 0.1')).code).toBe(3)
  expect(readGradebook(cwd)).toEqual(['ada,,,,,'])
})
