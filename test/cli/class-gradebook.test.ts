import { appendFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { failing, passing, readCsv } from './class-fixtures.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const runClass = (cwd: string, args: string) => runWorkbench(['class', ...args.split(' ')], { cwd })
const readGradebook = (cwd: string) =>
  readCsv(cwd, 'class-report/gradebook.csv').map((row) => Object.values(row).join())

it('gives points for a pass, 0 for a failure or no program, and a blank for no grade', async () => {
  const cwd = createTempDir({
    'in/ada_LATE_1_9_a.ts': passing,
    'in/bob_2_9_a.ts': failing,
    'in/cy_3_9_a.ts': '',
    'in/Di_4_assignsubmission_file_/notes.txt': '',
  })
  await runClass(cwd, 'in --task 0.1 --points 0.1=2.5')
  expect(readGradebook(cwd)).toEqual([
    'Di,4,,0,0,,',
    'ada,1,,2.5,2.5,yes,0.1',
    'bob,2,,0,0,no,',
    'cy,3,,,,no,',
  ])
})

it("doesn't take an ID from a file name that imitates a classmate's", async () => {
  const cwd = createTempDir({ 'in/Eve_99_assignsubmission_file_Ada_12_assignsubmission_file_0.1.ts': '' })
  await runClass(cwd, 'in --task 0.1')
  expect(readCsv(cwd, 'class-report/gradebook.csv')).toMatchObject([{ ID: '' }])
})

it.each([
  ['directly', ['week2 --task 1.1']],
  ['by merging', ['week2 --task 1.1 --shard 1/1 --report s1', 'merge s1']],
])("adds next week's task %s, and keeps namesakes apart", async (_, commands) => {
  const cwd = createTempDir({
    'week1/kim_LATE_1_9_a.ts': passing,
    'week1/lee_3_9_a.ts': '',
    'week1/Mo_5_assignsubmission_file_a.ts': '',
    'week2/kim_1_9_a.txt': '',
    'week2/kim_2_9_a.ts': '',
    'week2/lee_4_9_a.ts': '',
    'week2/Mo_6_assignsubmission_file_a.ts': '',
  })
  await runClass(cwd, 'week1 --task 0.1 --points 0.1=10')
  for (const command of [...commands, ...commands]) expect((await runClass(cwd, command)).code).toBe(0)
  expect(readGradebook(cwd)).toEqual([
    'Mo,6,,,,,,',
    'kim,1,,10,0,10,yes,0.1',
    'kim (2),2,,0,,,no,',
    'lee,3,,,0,,no,',
    'lee (4),4,,0,,,no,',
  ])
})

it("keeps last week's grade when the page format changes, but not when its record was edited", async () => {
  const cwd = createTempDir({ 'in/ada/0.1.ts': passing })
  await runClass(cwd, 'in')
  const manifest = join(cwd, 'class-report/class.json')
  writeFileSync(manifest, JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), sectionFormat: 0 }))
  await runClass(cwd, 'in --task 1.1')
  expect(readGradebook(cwd)).toEqual(['ada,,,1,0,1,,'])
  appendFileSync(join(cwd, 'class-report/graded/ada_0.1.json'), ' ')
  expect((await runClass(cwd, 'in --task 1.1')).code).toBe(3)
  expect(readGradebook(cwd)).toEqual(['ada,,,,0,,,'])
})

it.each([
  ['week2', 'task-already-graded'],
  ['week2 --task 1.1 --shard 1/2', 'report-in-use'],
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
  await expectUsageError(['class', 'in', '--task', '0.1'], 'seed-required', cwd)
  renameSync(join(cwd, 'in/ada_1_9_0.1.ts'), join(cwd, 'in/ada_1_9_1.1.ts'))
  writeFileSync(join(cwd, 'in/cy_3_9_0.1.ts'), '')
  await expectUsageError(['class', 'in', '--seed', '7'], 'task-already-graded', cwd)
  await runClass(cwd, 'late --task 0.1 --seed 7')
  expect(readGradebook(cwd)).toEqual(['ada,1,,1,1,no,', 'bob,2,,1,1,yes,0.1', 'cy,3,,,,no,'])
  for (const folder of ['late', 'in']) {
    await runClass(cwd, `${folder} --task 0.1 --seed 7`)
    expect(readGradebook(cwd)).toHaveLength(3)
  }
})
