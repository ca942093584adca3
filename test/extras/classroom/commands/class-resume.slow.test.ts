import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { ClassAttempt } from '../../../../lib/extras/classroom/records/records.ts'
import { ReportFolder } from '../../../../lib/extras/classroom/report-folder.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'
import { failing, gradeEcho, listAttemptFiles, passing } from './class-fixtures.ts'

function edit(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')))
}

it('keeps the result of a learner who is no longer in the folder', async () => {
  const cwd = createTempDir({ 'in/ada.ts': '', 'in/eve.ts': '' })
  await gradeEcho(cwd)
  rmSync(join(cwd, 'in/eve.ts'))
  expect((await gradeEcho(cwd)).rows).toMatchObject([{ learner: 'ada' }, { learner: 'eve' }])
})

it.each(['out/index.html', 'out/grades.csv', 'out/ada.html', 'in/grace/0.1.ts'])(
  "--report doesn't overwrite %s",
  async (file) => {
    const cwd = createTempDir({ 'in/ada.ts': '', [file]: 'not ours' })
    const before = readTree(cwd)
    const { code } = await runWorkbench(['class', 'in', '--task', '0.1', '--report', join(file, '..')], {
      cwd,
    })
    expect(code).toBe(2)
    expect(readTree(cwd)).toEqual(before)
  },
)

it.each<[string, string | RegExp, string]>([
  ['was edited', /^/, ''],
  ['is truncated', /.$/, ''],
  ['is empty', /.*/s, '{}'],
  ['has a path as its task', '"task":"0.1"', '"task":"/../../../X"'],
])('regrades a record that %s', async (_, from, to) => {
  const cwd = createTempDir({ 'in/ada.ts': failing })
  await gradeEcho(cwd)
  edit(listAttemptFiles(join(cwd, 'out'))[0] as string, (text) =>
    text.replaceAll('violated', 'passed').replace(from, to),
  )
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'violated' })
})

it.each([
  { name: 'keeps a section from this release', isCurrent: true },
  { name: 'replaces a section from another release', isCurrent: false },
])('resuming $name', async ({ isCurrent }) => {
  const cwd = createTempDir({ 'in/ada.ts': passing })
  await gradeEcho(cwd)
  const saved: ClassAttempt = JSON.parse(
    readFileSync(listAttemptFiles(join(cwd, 'out'))[0] as string, 'utf8'),
  ).attempt
  new ReportFolder(join(cwd, 'out')).addAttempt({
    ...saved,
    version: isCurrent ? saved.version : '0.0.1',
    outcome: { ...saved.outcome, section: 'saved markup' } as ClassAttempt['outcome'],
  })
  expect((await gradeEcho(cwd)).code).toBe(0)
  expect(readFileSync(join(cwd, 'out/ada.html'), 'utf8').includes('saved markup')).toBe(isCurrent)
})
