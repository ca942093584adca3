import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, spawnWorkbench } from '../../../cli/workbench.ts'
import { failing, gradeEcho, passing, readCsv, reexport } from './class-fixtures.ts'

const listSkipped = (cwd: string) =>
  Object.fromEntries(readCsv(cwd, 'out/skipped.csv').map((row) => [row.file, row.reason]))

it('identifies Canvas learners by user ID, and grades their latest uploads', async () => {
  const cwd = createTempDir({
    'in/smithjohn_11_1_0.1.ts': passing,
    'in/smithjohn_22_2_main.ts': failing,
    'in/ada_33_3_0.1.ts': failing,
    'in/ada_LATE_33_4_0.1-1.ts': reexport('./helper.ts'),
    'in/ada_LATE_33_5_helper-1.ts': reexport('./part-2.ts'),
    'in/ada_LATE_33_6_part-2.ts': passing,
    'in/joan_44_7_essay.pdf': '',
    'in/__MACOSX/._ada.ts': '',
  })
  expect((await gradeEcho(cwd)).verdicts).toEqual({
    'smithjohn (11)': 'passed',
    'smithjohn (22)': 'violated',
    ada: 'passed',
    joan: 'refused',
  })
  expect(listSkipped(cwd)).toEqual({
    'ada_33_3_0.1.ts': 'superseded',
    'joan_44_7_essay.pdf': 'unsupported',
    __MACOSX: 'hidden',
  })
})

it('identifies Moodle learners by ID, in folders and in flat exports', async () => {
  const cwd = createTempDir({
    'in/Ada L_1_assignsubmission_file_/main.ts': passing,
    'in/Ada L_1_assignsubmission_onlinetext_/onlinetext.html': '',
    'in/Grace H_2_assignsubmission_file_0.1.ts': reexport('./my_helper.ts'),
    'in/Grace H_2_assignsubmission_file_my_helper.ts': passing,
  })
  expect((await gradeEcho(cwd)).verdicts).toEqual({ 'Ada L': 'passed', 'Grace H': 'passed' })
})

it("finds GitHub Classroom learners and their tasks by name, and doesn't guess between two programs", async () => {
  const cwd = createTempDir({
    'hw-submissions/hw-ada/0-warm-up/1-echo.ts': passing,
    'hw-submissions/hw-grace-h/echo/main.ts': passing,
    'hw-submissions/hw-joan/one.ts': passing,
    'hw-submissions/hw-joan/two.ts': failing,
  })
  await runWorkbench('class hw-submissions --report out', { cwd })
  expect(readCsv(cwd, 'out/grades.csv')).toMatchObject([
    { learner: 'ada', task: '0.1', verdict: 'passed' },
    { learner: 'grace-h', verdict: 'passed' },
    { learner: 'joan', verdict: 'refused' },
  ])
})

it('extracts zips, within limits on size and paths', async () => {
  const cwd = createTempDir({ 'in/corrupt.zip': 'PK' })
  const archives = {
    ada: { 'work/0.1.ts': Buffer.from(reexport('./lib.ts')), 'work/lib.ts': Buffer.from(passing) },
    bomb: { '0.1.ts': Buffer.alloc(5 * 2 ** 20) },
    escape: { '../0.1.ts': Buffer.from(passing) },
  }
  for (const [name, files] of Object.entries(archives))
    writeFileSync(join(cwd, `in/${name}.zip`), zipSync(files))
  expect((await gradeEcho(cwd)).verdicts).toEqual({
    ada: 'passed',
    bomb: 'refused',
    corrupt: 'refused',
    escape: 'refused',
  })
  expect(listSkipped(cwd)).toEqual({
    'bomb.zip/0.1.ts': 'too-large',
    'corrupt.zip': 'bad-archive',
    'escape.zip': 'bad-archive',
  })
})

it('counts an untouched stub as not submitted, even with CRLF', async () => {
  const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8')
  const cwd = createTempDir({
    'in/crlf.ts': read('../../../../exercises/0-warm-up/1-echo/stub.ts').replaceAll('\n', '\r\n'),
  })
  expect((await gradeEcho(cwd)).verdicts).toEqual({ crlf: 'missing' })
})

it.runIf(process.platform === 'linux')('lists learners whose folder is a symlink or not UTF-8', async () => {
  const cwd = createTempDir({ 'in/ada/0.1.ts': passing })
  mkdirSync(Buffer.from(`${cwd}/in/josé`, 'latin1'))
  writeFileSync(Buffer.from(`${cwd}/in/josé/0.1.ts`, 'latin1'), passing)
  symlinkSync('ada', join(cwd, 'in/link'))
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'passed', 'jos%E9': 'passed', link: 'refused' })
})

it.runIf(process.platform === 'linux')(
  'warns once about a dangling link that affects several tasks',
  async () => {
    const cwd = createTempDir({ 'in/ada/0.1.ts': passing })
    mkdirSync(join(cwd, 'in/bob'))
    symlinkSync('nowhere', join(cwd, 'in/bob/4-batching.ts'))
    const { stdout } = await runWorkbench('class in --task 1.1 1.4 --report out', { cwd })
    expect(stdout.match(/bob, .*?:/g)).toEqual(['bob, 1.1, 1.4:'])
  },
)

it('warns about a missing Go toolchain, leaves that grade blank, and fails no shard or merge', async () => {
  const cwd = createTempDir({ 'in/ada/0.1.go': 'package main\nfunc main() {}\n', 'in/grace/0.1.ts': passing })
  const options = { cwd, env: { PATH: cwd } }
  for (const command of [
    'class in --task 0.1 --seed 7 --shard 1/1 --report s1',
    'class merge s1 --report out',
  ])
    expect(await spawnWorkbench(command.split(' '), options)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('https://go.dev/dl'),
    })
  expect(readCsv(cwd, 'out/grades.csv')).toMatchObject([{ verdict: 'needs-go' }, { verdict: 'passed' }])
  expect(readCsv(cwd, 'out/gradebook.csv').map((row) => row['Final Points'])).toEqual(['', '1'])
})

it("doesn't report a program as missing just because its task is unclear", async () => {
  const cwd = createTempDir({ 'in/ada/0.1.TS': passing, 'in/bob/main.ts': passing })
  await runWorkbench('class in --task 0.1 1.1 --report out', { cwd })
  expect(readCsv(cwd, 'out/grades.csv').map((row) => row.verdict)).toEqual([
    'passed',
    'missing',
    'refused',
    'refused',
  ])
})

it('refuses other languages and archive formats, and lists a bounded number of files', async () => {
  const clutter = Object.fromEntries(Array.from({ length: 40 }, (_, index) => [`in/eve/${index}.txt`, '']))
  const cwd = createTempDir({ 'in/ada.py': 'pass', 'in/bob/work.tar.gz': '', ...clutter })
  const { verdicts, notes } = await gradeEcho(cwd)
  expect(verdicts).toEqual({ ada: 'refused', bob: 'refused', eve: 'refused' })
  expect(notes.ada).toContain('Python')
  expect(readCsv(cwd, 'out/skipped.csv').filter(({ learner }) => learner === 'eve')).toHaveLength(31)
})

it("doesn't let a classmate's file name choose the task of an unnamed program", async () => {
  const cwd = createTempDir({ 'in/ada/main.ts': passing, 'in/eve/1.1.ts': '' })
  await runWorkbench('class in --report out', { cwd })
  expect(readCsv(cwd, 'out/grades.csv')[0]).toMatchObject({ learner: 'ada', verdict: 'refused' })
})
