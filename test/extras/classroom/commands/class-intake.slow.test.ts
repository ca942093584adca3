import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { listStubVersions } from '../../../../lib/course/track/stubs.ts'
import { readRoster } from '../../../../lib/extras/classroom/intake/roster.ts'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { addFiles } from '../../../course/track/exercises.ts'
import { failing, gradeClass, gradeEcho, passing, readCsv } from './class-fixtures.ts'

const listStudents = (cwd: string) => readCsv(cwd, 'class-report/gradebook.csv').map(({ Student }) => Student)

it("flags only the tasks that an unplaced program might answer, and not a workspace's own files", async () => {
  const cwd = createTempDir()
  await runWorkbench('start', { cwd })
  renameSync(join(cwd, 'gossip-workspace'), join(cwd, 'workspace'))
  addFiles(cwd, {
    'backup/0.1.ts.backup-1': passing,
    'comment/1.2.ts': "// import './node.js'",
    'comment/node.js': passing,
    'config/node.config.js': passing,
    'go/1.2/main.go': 'func main() {}',
    'go/lib/set.go': 'package lib',
    'markdown/0.1.md': passing,
    'module/1.2.ts': "import type { Id } from './lib/types.js'",
    'module/lib/types.ts': 'export type Id = string',
    'packages/node_modules/0.1.ts': passing,
    'renamed/1.1 (2).ts': passing,
    'workspace/1.2.ts': passing,
    'repair/repairs/1.1-flood.ts': passing,
  })
  await runWorkbench('class . --task 0.1 1.1 --report out', { cwd })
  const rows = readCsv(cwd, 'out/grades.csv')
  expect(rows).toHaveLength(20)
  expect(
    rows.filter(({ verdict }) => verdict !== 'missing').map(({ learner, task }) => [learner, task].join(' ')),
  ).toEqual([
    'backup 0.1',
    'comment 0.1',
    'comment 1.1',
    'config 0.1',
    'config 1.1',
    'go 0.1',
    'go 1.1',
    'markdown 0.1',
    'module 0.1',
    'module 1.1',
    'packages 0.1',
    'renamed 1.1',
    'repair 0.1',
    'repair 1.1',
  ])
  expect(readCsv(cwd, 'out/skipped.csv').filter(({ reason }) => reason === 'unplaced')).toHaveLength(7)
})

it('withholds zeros until --map places the other program', async () => {
  const cwd = createTempDir({
    'in/ada/0.1.ts': failing,
    'in/ada/x.ts': passing,
    'map.csv': 'ada,1.2,ada/x.ts',
  })
  const grade = async (...options: string[]) =>
    (await gradeClass(cwd, ['--task', '0.1', '1.1', ...options])).rows.map(({ verdict }) => verdict)
  expect(await grade()).toEqual(['refused', 'refused'])
  expect(await grade('--map', 'map.csv')).toEqual(['violated', 'missing'])
})

it.each([
  ['canvas', 1, ['ada_1_8_a.ts', 'ada_LATE_1_9_a-1.ts', 'index.html']],
  ['canvas', 2, ['ada_1_7_a.ts', 'ada_1_8_b.ts', 'bob_2_9_a.ts']],
  ['plain', 3, ['team_1_2_final.ts', 'ada.ts', 'bob.ts']],
])('uses %s names to find %i learners in %j', (scheme, length, names) => {
  const folder = createTempDir(Object.fromEntries(names.map((name) => [name, ''])))
  expect(readRoster(folder, '')).toMatchObject({ scheme, learners: { length } })
})

it('stops at an export that only mostly fits a platform, unless the report has its learners', async () => {
  const cwd = createTempDir({ 'in/ada_1_8_a.ts': '', 'in/bob_2_9_a.ts': '', 'late/cy.ts': '' })
  await runWorkbench('class in --task 0.1', { cwd })
  addFiles(cwd, { 'in/cy.ts': '' })
  await expectUsageError('class in --task 0.1', 'mixed-export', cwd)
  for (const folder of ['late', 'in'])
    expect((await runWorkbench(['class', folder, '--task', '0.1'], { cwd })).code).toBe(0)
  expect(listStudents(cwd)).toEqual(['ada', 'bob', 'cy'])
})

it("doesn't take one late numbered file for a Canvas export", async () => {
  const cwd = createTempDir({ 'in/lab_1_7_a.ts': '', 'in/lab_1_8_a.ts': '', 'late/lab_1_9_a.ts': '' })
  for (const args of ['in --naming plain', 'late']) await runWorkbench(`class ${args} --task 0.1`, { cwd })
  expect(listStudents(cwd)).toEqual(['lab_1_7_a', 'lab_1_8_a', 'lab_1_9_a'])
})

it.each([
  ['in/lab_1_7_a.ts', 'in/lab_1_8_b.ts', 'ambiguous-naming', '--naming plain', 2],
  ['in/ada_1_7_a.ts', 'in/ada_1_8_b.ts', 'ambiguous-naming', '--naming canvas', 1],
  ['old/ada_1_7_a.ts', 'in/ada_1_8_b.ts', 'ambiguous-naming', '--naming canvas', 1],
  ['in/bob.ts', 'in/bob (1).ts', 'ambiguous-learner', '--naming plain', 2],
  ['old/hw1-ada/a.ts', 'in/ada/a.ts', 'ambiguous-learner', '--assignment hw1', 1],
  ['old/ann/a.ts', 'in/mary-ann/a.ts', 'ambiguous-learner', '--naming plain', 2],
])('asks whether %s and %s are one learner', async (first, second, errorCode, answer, count) => {
  const cwd = createTempDir({ [first]: '', [second]: '' })
  if (first.startsWith('old')) await runWorkbench('class old --task 0.1', { cwd })
  await expectUsageError('class in --task 0.1', errorCode, cwd)
  expect((await runWorkbench(`class in --task 0.1 ${answer}`, { cwd })).code).toBe(0)
  expect(listStudents(cwd)).toHaveLength(count)
})

it("doesn't trust a lone Canvas learner in the report, and warns once it's a phantom", async () => {
  const cwd = createTempDir({ 'in/lab_1_7_a.ts': '', 'in/lab_1_8_b.ts': '' })
  expect((await gradeEcho(cwd, '--naming', 'canvas')).stderr).not.toContain('"lab"')
  expect((await gradeEcho(cwd)).errorCode).toBe('ambiguous-naming')
  expect((await gradeEcho(cwd, '--naming', 'plain')).stderr).toContain('"lab"')
})

it("withholds a zero until the report grades the task that a learner's only program is named after", async () => {
  const cwd = createTempDir({ 'in/ada/1.1.ts': '', 'in/ada/vitest.config.mjs': '' })
  const { verdicts, stdout } = await gradeEcho(cwd)
  expect(verdicts).toEqual({ ada: 'refused' })
  expect(stdout).not.toContain('vitest.config.mjs')
  await gradeClass(cwd, ['--task', '1.1'])
  expect((await gradeEcho(cwd)).rows[0]).toMatchObject({ task: '0.1', verdict: 'missing' })
})

it('matches Classroom learners in any folder, in a report from 1.0.0 too', async () => {
  const cwd = createTempDir({
    'hw1-submissions/hw1-ada/a.ts': '',
    'late/hw1-ada/a.ts': '',
    'next/hw2-ada/a.ts': '',
  })
  await runWorkbench('class hw1-submissions --task 0.1', { cwd })
  const manifest = join(cwd, 'class-report/class.json')
  writeFileSync(
    manifest,
    readFileSync(manifest, 'utf8').replace('"prefix":"hw1-",', '').replace('class/5', 'class/3'),
  )
  expect((await runWorkbench('class late --task 0.1', { cwd })).code).toBe(0)
  await expectUsageError('class next --task 1.1', 'ambiguous-learner', cwd)
  expect((await runWorkbench('class next --task 1.1 --assignment hw2', { cwd })).code).toBe(0)
  expect(listStudents(cwd)).toEqual(['ada'])
})

it.each([
  ['bob_2_12_0.1.ts', 'ann_1_11_0.1.ts'],
  ['bob_2_assignsubmission_file/0.1.ts', 'ann_1_assignsubmission_file/0.1.ts'],
])('gives advice that matches hand-added work with %s', async (bob, ann) => {
  const cwd = createTempDir({ [`in/${bob}`]: '', [`in/${ann}`]: '', 'late/bob/0.1.ts': passing })
  await runWorkbench('class in --task 0.1', { cwd })
  const advice = await expectUsageError('class late --task 0.1', 'ambiguous-learner', cwd)
  renameSync(join(cwd, 'late/bob'), join(cwd, `late/${/to "(\w+)" followed/.exec(advice)?.[1]}bob`))
  await runWorkbench('class late --task 0.1', { cwd })
  expect(readCsv(cwd, 'class-report/gradebook.csv')).toMatchObject([
    { ID: '1' },
    { ID: '2', 'Final Points': '1' },
  ])
})

it('names the rows that a later run adds, and asks about a change of case', async () => {
  const cwd = createTempDir({ 'in/Bob.ts': '', 'a/Bob.ts': '', 'a/robert.ts': '', 'b/bob.ts': '' })
  expect((await runWorkbench('class in --task 0.1', { cwd })).stderr).not.toContain('New to')
  expect((await runWorkbench('class a --task 0.1', { cwd })).stderr).toContain('New to this report: robert.')
  expect(await expectUsageError('class b --task 0.1', 'ambiguous-learner', cwd)).toContain('named Bob')
})

it.each([
  ['Ada Lovelace', 'lovelace_ada', true],
  ['José Ruiz', 'ruizjose', true],
  ['bob', 'bob-final', true],
  ['bob_0.1', 'bob_1.1', true],
  ['s1', 's10', false],
  ['team-1-2', 'team-2-1', false],
  ['Ada King', 'Ada Lovelace', false],
  ['Ada_1_assignsubmission_file', 'Ada_2_assignsubmission_file', false],
])('keeps a row each for %s and %s, with a warning: %s', async (first, second, warns) => {
  const cwd = createTempDir({ [`in/${first}/0.1.ts`]: '', [`in/${second}/0.1.ts`]: '' })
  for (const part of [1, 2])
    await runWorkbench(`class in --task 0.1 --seed 7 --shard ${part}/2 --report s${part}`, { cwd })
  for (const command of ['class merge s1 s2', 'class in --task 0.1']) {
    expect((await runWorkbench(command, { cwd })).stderr.includes('may be one person')).toBe(warns)
    expect(listStudents(cwd)).toHaveLength(2)
  }
})

it("takes an earlier release's reformatted stub for a missing submission", async () => {
  const [oldStub = ''] = allTasks(loadTrack()).flatMap((task) => listStubVersions(task, 'ts'))
  const cwd = createTempDir({ 'in/ada/0.1.ts': oldStub.replaceAll("'", '"'), 'in/bo/0.1.ts': passing })
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'missing', bo: 'passed' })
})
