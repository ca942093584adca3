import { cpSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'

const grade = 'class in --task 0.1 --seed 7 --report out'
const merge = 'class merge shard --report out'
const template = createTempDir({ 'in/ada/0.1.py': 'print()', 'table.csv': '' })

beforeAll(async () => {
  await runWorkbench('class in --task 0.1 --seed 7 --shard 1/1 --report shard', { cwd: template })
  await runWorkbench(merge, { cwd: template })
})

/** Lets `prepare` enlarge an input, and expects `command` to name the limit and leave the report unchanged. */
async function expectRefusal(command: string, limit: string, prepare: (cwd: string) => void) {
  const cwd = createTempDir()
  cpSync(template, cwd, { recursive: true })
  writeFileSync(join(cwd, 'out/typed-grades.json'), JSON.stringify({ format: readFormat(), cells: [] }))
  prepare(cwd)
  const listReport = () =>
    readdirSync(join(cwd, 'out')).map((name) => [name, statSync(join(cwd, 'out', name)).mtimeMs])
  const before = listReport()
  const { code, stderr } = await runWorkbench(command, { cwd })
  expect(collapseWhitespace(stderr)).toContain(limit)
  expect(code).toBe(2)
  expect(listReport()).toEqual(before)
}

const readFormat = () => JSON.parse(readFileSync(join(template, 'out/class.json'), 'utf8')).format

it.each([
  ['table.csv', 64, `${grade} --map table.csv`],
  ['table.csv', 64, `${merge} --worksheet table.csv`],
  ['out/gradebook.csv', 64, grade],
  ['shard/gradebook.csv', 64, merge],
  ['out/class.json', 256, grade],
  ['out/typed-grades.json', 256, grade],
  ['shard/class.json', 256, merge],
])('rejects %s above %i MB in `%s`', (file, megabytes, command) =>
  expectRefusal(command, `limit of ${megabytes} MB`, (cwd) =>
    truncateSync(join(cwd, file), megabytes * 2 ** 20 + 1),
  ),
)

it('rejects a table with too many rows', () =>
  expectRefusal(`${grade} --map table.csv`, 'limit of 200,000 rows', (cwd) =>
    writeFileSync(join(cwd, 'table.csv'), 'ada,0.1,a.ts\n'.repeat(200_001)),
  ))

it('rejects too many learners', () =>
  expectRefusal(grade, 'limit of 100,000 files and folders', (cwd) => {
    for (let index = 0; index < 100_000; index++) writeFileSync(join(cwd, `in/${index}.ts`), '')
  }))

it('rejects too many shards', () => expectRefusal(`${grade} --shard 1/10000`, 'up to 9999', () => {}))
