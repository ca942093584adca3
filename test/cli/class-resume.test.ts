import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { failing, gradeEcho, passing, readTree } from './class-fixtures.ts'
import { runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

function edit(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')))
}

it("doesn't bring back a learner who left the class", async () => {
  const cwd = createTempDir({ 'in/ada.ts': '', 'in/eve.ts': '' })
  await gradeEcho(cwd)
  rmSync(join(cwd, 'in/eve.ts'))
  expect((await gradeEcho(cwd)).rows).toMatchObject([{ learner: 'ada' }])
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
])('regrades a record that %s', async (damage, from, to) => {
  const cwd = createTempDir({ 'in/ada.ts': failing })
  await gradeEcho(cwd)
  edit(join(cwd, 'out/graded/ada_0.1.json'), (text) =>
    text.replaceAll('violated', 'passed').replace(from, to),
  )
  // An interrupted run leaves no checksums, so only the schema can reject the record.
  if (damage !== 'was edited')
    edit(join(cwd, 'out/class.json'), (text) => JSON.stringify({ ...JSON.parse(text), checksums: undefined }))
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'violated' })
})

it.each([
  { name: 'keeps a section in the current format', isCurrent: true },
  { name: 'replaces a section in the previous format', isCurrent: false },
])('resuming $name', async ({ isCurrent }) => {
  const cwd = createTempDir({ 'in/ada.ts': passing })
  await gradeEcho(cwd)
  edit(join(cwd, 'out/class.json'), (text) => {
    const manifest = JSON.parse(text)
    const sectionFormat = manifest.sectionFormat - (isCurrent ? 0 : 1)
    return JSON.stringify({ ...manifest, sectionFormat, checksums: undefined })
  })
  edit(join(cwd, 'out/graded/ada_0.1.json'), (text) => {
    const saved = JSON.parse(text)
    return JSON.stringify({ ...saved, outcome: { ...saved.outcome, section: 'saved markup' } })
  })
  expect((await gradeEcho(cwd)).code).toBe(0)
  expect(readFileSync(join(cwd, 'out/ada.html'), 'utf8').includes('saved markup')).toBe(isCurrent)
})
