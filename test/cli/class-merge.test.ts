import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { failing, gradeEcho, passing, readCsv, readTree } from './class-fixtures.ts'
import { runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const template = createTempDir({ 'in/ada.ts': passing, 'in/bob.ts': '', 'in/eve.ts': '', 'in/joan.ts': '' })
const gradeShard = (cwd: string, part: number, ...options: string[]) =>
  runWorkbench(['class', 'in', '--task', '0.1', '--shard', `${part}/2`, '--report', `${part}`, ...options], {
    cwd,
  })
const edit = (file: string, change: (text: string) => string) => (cwd: string) =>
  writeFileSync(join(cwd, file), change(readFileSync(join(cwd, file), 'utf8')))
const record = '2/graded/ada_0.1.json'

beforeAll(() => Promise.all([gradeShard(template, 1), gradeShard(template, 2)]).then(() => {}))

it.each<[string, (cwd: string) => unknown]>([
  ['missing shard 2/2', (cwd) => rmSync(join(cwd, '2'), { recursive: true })],
  [
    "didn't finish",
    edit('1/class.json', (text) => JSON.stringify({ ...JSON.parse(text), checksums: undefined })),
  ],
  ['is missing', (cwd) => rmSync(join(cwd, record))],
  ['truncated', edit(record, (text) => text.slice(0, 99))],
  ['invalid (learner', edit(record, () => '{}')],
  ['invalid (task', edit(record, (text) => text.replace('"0.1"', '"/../../../X"'))],
  ['changed after', edit(record, (text) => text.replace('"passed"', '"violated"'))],
  ['different seeds', (cwd) => gradeShard(cwd, 2, '--seed', '2')],
  [
    'different learners (eve)',
    (cwd) => {
      rmSync(join(cwd, 'in/eve.ts'))
      return gradeShard(cwd, 2)
    },
  ],
  [
    'conflicting results for ada',
    (cwd) => {
      writeFileSync(join(cwd, 'in/ada.ts'), failing)
      return gradeShard(cwd, 2, '--report', 'retry')
    },
  ],
])('merge writes nothing and reports: %s', async (problem, damage) => {
  const cwd = createTempDir()
  cpSync(template, cwd, { recursive: true })
  await damage(cwd)
  const shards = ['1', '2', 'retry'].filter((name) => existsSync(join(cwd, name)))
  const result = await runWorkbench(['class', 'merge', ...shards, '--report', 'all'], { cwd })
  expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining(problem) })
  expect(existsSync(join(cwd, 'all'))).toBe(false)
})

it("doesn't bring back a learner who left the class", async () => {
  const cwd = createTempDir({ 'in/ada.ts': '', 'in/eve.ts': '' })
  await gradeEcho(cwd)
  rmSync(join(cwd, 'in/eve.ts'))
  await gradeEcho(cwd)
  await runWorkbench(['class', 'merge', 'out', '--report', 'all'], { cwd })
  expect(readCsv(cwd, 'all/grades.csv')).toMatchObject([{ learner: 'ada' }])
})

it.each(['out/index.html', 'out/grades.csv', 'out/ada.html', 'in/grace/0.1.ts'])(
  "--report doesn't take over %s",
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
