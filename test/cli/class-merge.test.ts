import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { failing, gradeEcho, passing, readCsv, readTree } from './class-fixtures.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const template = createTempDir({ 'in/ada.ts': passing, 'in/bob.ts': '', 'in/eve.ts': '', 'in/joan.ts': '' })
const gradeShard = (cwd: string, part: number, ...options: string[]) =>
  runWorkbench(['class', 'in', '--task', '0.1', '--shard', `${part}/2`, '--report', `${part}`, ...options], {
    cwd,
  })
const edit = (file: string, change: (text: string) => string) => (cwd: string) =>
  writeFileSync(join(cwd, file), change(readFileSync(join(cwd, file), 'utf8')))
const removeSectionFormat = (text: string) =>
  JSON.stringify({ ...JSON.parse(text), sectionFormat: undefined })
const record = '2/graded/ada_0.1.json'

beforeAll(() => Promise.all([gradeShard(template, 1), gradeShard(template, 2)]).then(() => {}))

it.each<[string, string, (cwd: string) => unknown]>([
  ['a missing shard', 'missing-shard', (cwd) => rmSync(join(cwd, '2'), { recursive: true })],
  [
    'an unfinished shard',
    'unfinished-shard',
    edit('1/class.json', (text) => JSON.stringify({ ...JSON.parse(text), checksums: undefined })),
  ],
  ['a shard in the previous format', 'incompatible-shard', edit('1/class.json', removeSectionFormat)],
  ['a missing record', 'missing-record', (cwd) => rmSync(join(cwd, record))],
  ['a truncated record', 'invalid-record', edit(record, (text) => text.slice(0, 99))],
  ['an empty record', 'invalid-record', edit(record, () => '{}')],
  ['path traversal', 'invalid-record', edit(record, (text) => text.replace('"0.1"', '"/../../../X"'))],
  ['an edited verdict', 'modified-record', edit(record, (text) => text.replace('"passed"', '"violated"'))],
  ['different seeds', 'mixed-runs', (cwd) => gradeShard(cwd, 2, '--seed', '2')],
  [
    'different learners',
    'mixed-runs',
    (cwd) => {
      rmSync(join(cwd, 'in/eve.ts'))
      return gradeShard(cwd, 2)
    },
  ],
  [
    'conflicting results',
    'conflicting-records',
    (cwd) => {
      writeFileSync(join(cwd, 'in/ada.ts'), failing)
      return gradeShard(cwd, 2, '--report', 'retry')
    },
  ],
])('merge rejects %s and writes nothing', async (_, errorCode, damage) => {
  const cwd = createTempDir()
  cpSync(template, cwd, { recursive: true })
  await damage(cwd)
  const shards = ['1', '2', 'retry'].filter((name) => existsSync(join(cwd, name)))
  await expectUsageError(['class', 'merge', ...shards, '--report', 'all'], errorCode, cwd)
  expect(existsSync(join(cwd, 'all'))).toBe(false)
})

it("doesn't bring back a learner who left the class", async () => {
  const cwd = createTempDir({ 'in/ada.ts': '', 'in/eve.ts': '' })
  await gradeEcho(cwd)
  rmSync(join(cwd, 'in/eve.ts'))
  await gradeEcho(cwd)
  await runWorkbench('class merge out --report all', { cwd })
  expect(readCsv(cwd, 'all/grades.csv')).toMatchObject([{ learner: 'ada' }])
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

it('regrades a record that was edited', async () => {
  const cwd = createTempDir({ 'in/ada.ts': failing })
  await gradeEcho(cwd)
  edit('out/graded/ada_0.1.json', (text) => text.replaceAll('violated', 'passed'))(cwd)
  expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'violated' })
})

it.each([
  { name: 'keeps a section in the current format', isCurrent: true },
  { name: 'replaces a section in the previous format', isCurrent: false },
])('resuming $name', async ({ isCurrent }) => {
  const cwd = createTempDir()
  cpSync(template, cwd, { recursive: true })
  const manifest = JSON.parse(readFileSync(join(cwd, '2/class.json'), 'utf8'))
  const sectionFormat = isCurrent ? manifest.sectionFormat : undefined
  edit('2/class.json', () => JSON.stringify({ ...manifest, sectionFormat, checksums: undefined }))(cwd)
  edit(record, (text) => {
    const saved = JSON.parse(text)
    return JSON.stringify({ ...saved, outcome: { ...saved.outcome, section: 'saved markup' } })
  })(cwd)
  await gradeShard(cwd, 2)
  expect((await runWorkbench('class merge 1 2 --report all', { cwd })).code).toBe(0)
  expect(readFileSync(join(cwd, 'all/ada.html'), 'utf8').includes('saved markup')).toBe(isCurrent)
})
