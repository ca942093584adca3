import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { identifyFiles } from '../../../../lib/extras/classroom/records/attempt-files.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { addFiles } from '../../../course/track/exercises.ts'
// Version 1.0.0 wrote this report, with `class in --task 0.1 --report out`.
import oldClass from './class-1.0.0.json'
import { failing, gradeClass, gradeEcho, passing, readCsv, readGrades, reexport } from './class-fixtures.ts'

/** Passes only with the practice seed. */
const tuned = oldClass['in/ada/0.1.js']
const unloaded = { 'in/ada/.DS_Store': 'x', 'in/ada/notes.txt': 'final', 'in/ada/1.1.ts': failing }
const countAttempts = (cwd: string) => readCsv(cwd, 'out/attempts.csv').length

it('identifies an attempt by the files that the program loads', async () => {
  const cwd = createTempDir({
    'in/ada/0.1.js': reexport('./lib.js'),
    'in/ada/lib.js': tuned,
    'in/bob/0.1.js': reexport('./lib.js'),
    'in/bob/lib.js': tuned,
  })
  await gradeEcho(cwd, '--seed', '1')
  addFiles(cwd, unloaded)
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'passed', bob: 'passed' })
  expect(countAttempts(cwd)).toBe(2)
  addFiles(cwd, { 'in/bob/lib.js': failing })
  expect((await gradeEcho(cwd, '--seed', '7')).verdicts).toEqual({ ada: 'threw', bob: 'passed' })
})

it('replaces a practice-seed pass under any name, and warns about those that still count', async () => {
  const cwd = createTempDir({ 'in/ada/0.1.js': tuned, 'in/bob/0.1.js': tuned, 'again/ada/echo.js': tuned })
  await gradeEcho(cwd, '--seed', '1')
  const { stdout } = await runWorkbench('class again --task 0.1 --seed 7 --report out', { cwd })
  expect(readGrades(cwd).verdicts).toEqual({ ada: 'threw', bob: 'passed' })
  expect(stdout).toContain('Grades for bob came')
})

it('replaces a practice-seed pass if the regrade exceeds a limit', async () => {
  const cwd = createTempDir({ 'in/ada/0.1.js': tuned.replace('throw', 'for (;;)') })
  expect((await gradeEcho(cwd, '--seed', '1')).verdicts).toEqual({ ada: 'passed' })
  addFiles(cwd, unloaded)
  renameSync(join(cwd, 'in/ada/0.1.js'), join(cwd, 'in/ada/echo.js'))
  expect((await gradeEcho(cwd, '--seed', '7', '--cpu-limit', '1')).verdicts.ada).toMatch(/refused|stuck/)
})

it('grades a failure again if a new file changes what it loads', async () => {
  const cwd = createTempDir({ 'in/ada/0.1.ts': reexport('./lib'), 'in/ada/lib.js': failing })
  await gradeEcho(cwd)
  addFiles(cwd, { 'in/ada/lib.ts': passing })
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'passed' })
})

it('keeps a program on time if notes arrive late', async () => {
  const cwd = createTempDir({ 'in/ada_11_1_0.1.ts': passing })
  await gradeEcho(cwd)
  addFiles(cwd, { 'in/ada_LATE_11_2_notes.txt': '' })
  await gradeEcho(cwd)
  expect(readCsv(cwd, 'out/gradebook.csv')).toMatchObject([
    { 'Final Points': '1', 'Late Work in Final Points': '' },
  ])
})

it("ignores the names in a worker's reply that weren't submitted", () => {
  const digest = { hash: '', files: new Map([['0.1.ts', 'a']]) }
  const forged = ['/dev/zero', '../bob/0.1.ts', '__proto__', '0.1.ts', '0.1.ts']
  expect(identifyFiles(digest, 'ada/0.1.ts', forged)).toEqual(identifyFiles(digest, 'ada/0.1.ts', ['0.1.ts']))
})

describe('a report from 1.0.0', () => {
  it('keeps the grade of a learner who has left', async () => {
    const cwd = createTempDir({ ...oldClass, 'in/bob.ts': '' })
    rmSync(join(cwd, 'in/ada'), { recursive: true })
    expect((await gradeEcho(cwd)).verdicts.ada).toBe('passed')
  })

  it.each([
    { name: 'the same files', changes: {}, verdict: 'threw' },
    { name: 'other unloaded files', changes: unloaded, verdict: 'threw' },
    { name: 'another program', changes: { 'in/ada/0.1.js': failing }, verdict: 'passed' },
  ])(
    'with $name, keeps a pass on a rerun, and has $verdict with a private seed',
    async ({ changes, verdict }) => {
      const cwd = createTempDir({ ...oldClass, ...changes })
      // The report was graded under bubblewrap, so this run can't reuse its attempt.
      expect((await gradeClass(cwd, ['--task', '0.1'], { PATH: '' })).verdicts).toEqual({ ada: 'passed' })
      expect((await gradeEcho(cwd, '--seed', '7')).verdicts).toEqual({ ada: verdict })
    },
  )

  it('loses a practice-seed pass to a merged regrade', async () => {
    const cwd = createTempDir({ ...oldClass, ...unloaded })
    await runWorkbench('class in --task 0.1 --seed 7 --shard 1/1 --report shard'.split(' '), { cwd })
    await runWorkbench('class merge shard --report out'.split(' '), { cwd })
    expect(readGrades(cwd).verdicts).toEqual({ ada: 'threw' })
  })
})
