import { appendFileSync, cpSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import type { ClassManifest } from '../../../../lib/extras/classroom/records/records.ts'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'
import { failing, gradeEcho, listAttemptFiles, passing, readCsv } from './class-fixtures.ts'

const graded = createTempDir({
  'in/ada_5_9_0.1.ts': passing,
  'in/bob_6_9_work/0.1.ts': '',
  'in/bob_6_9_work/notes.txt': '',
  'in/bob_6_9_work/partner/work.ts': failing,
  'in/readme.txt': '',
  ...Object.fromEntries([1, 2, 3, 4].map((id) => [`in/smith_${id}_9_0.1.ts`, ''])),
  'map.csv': 'alan,0.1,bob_6_9_work/partner/work.ts',
})
const shards = ['s1', 's2', 's3']
const shardArgs = (part: number) =>
  `class in --task 0.1 --map map.csv --seed 7 --shard ${part}/3 --report s${part}`.split(' ')
const mergeArgs = (folders = shards) => ['class', 'merge', ...folders, '--report', 'all']

beforeAll(async () => {
  for (const part of [1, 2, 3]) await runWorkbench(shardArgs(part), { cwd: graded })
})

function copyShards(): string {
  const cwd = createTempDir()
  cpSync(graded, cwd, { recursive: true })
  return cwd
}

const findAttempt = (cwd: string) => listAttemptFiles(join(cwd, 's1'))[0] as string
const editManifest = (changes: Partial<ClassManifest>) => (cwd: string) => {
  const file = join(cwd, 's1/class.json')
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...changes }))
}
const regradeWith =
  (...options: string[]) =>
  (cwd: string) =>
    runWorkbench([...shardArgs(1), ...options], { cwd })

it("merges shards, in any order, into a single run's report", async () => {
  const cwd = copyShards()
  const findShard = (name: string) =>
    shards.findIndex((shard) =>
      readCsv(cwd, shard, 'gradebook.csv').some(({ Student, ID }) => (ID || Student) === name),
    )
  expect(findShard('alan')).not.toBe(findShard('bob'))
  expect(new Set([1, 2, 3, 4].map((id) => findShard(String(id)))).size).toBeGreaterThan(1)
  expect((await runWorkbench(mergeArgs(shards.toReversed()), { cwd })).code).toBe(0)
  const { verdicts } = await gradeEcho(cwd, '--map', 'map.csv', '--seed', '7', '--jobs', '1')
  expect(verdicts).toMatchObject({ ada: 'passed', alan: 'violated' })
  const readReport = (folder: string) => readTree(join(cwd, folder)).filter(([name]) => name !== 'class.json')
  expect(readReport('all')).toEqual(readReport('out'))
  const junit = readFileSync(join(cwd, 'all/junit.xml'), 'utf8')
  const count = (tag: string) => junit.split(`<${tag} `).length - 1
  expect(junit).toContain(
    `<testsuites name="workbench" tests="${count('testcase')}" failures="${count('failure')}"`,
  )
  expect(count('testsuite')).toBe(7)
})

it.each<[string, string, (cwd: string) => unknown]>([
  ['no manifest', 'no-report', (cwd) => rmSync(join(cwd, 's1/class.json'))],
  ['a damaged manifest', 'invalid-manifest', (cwd) => appendFileSync(join(cwd, 's1/class.json'), '}')],
  ['its learners removed', 'invalid-manifest', editManifest({ entries: [] })],
  ['an unfinished run', 'unfinished-shard', editManifest({ isFinished: false })],
  ['no shard number', 'not-a-shard', editManifest({ shard: undefined })],
  ['a lost record', 'missing-record', (cwd) => rmSync(findAttempt(cwd))],
  ['an edited record', 'modified-record', (cwd) => appendFileSync(findAttempt(cwd), ' ')],
  ['another version', 'mixed-runs', editManifest({ version: '9.9.9' })],
  ['another seed', 'mixed-runs', regradeWith('--seed', '2')],
  ['another CPU limit', 'mixed-runs', regradeWith('--cpu-limit', '99')],
  ['other tasks', 'mixed-runs', regradeWith('--task', '1.1')],
  ['other points', 'mixed-runs', regradeWith('--points', '0.1=3')],
  [
    'a newer export',
    'mixed-runs',
    (cwd) => {
      renameSync(join(cwd, 'in/smith_1_9_0.1.ts'), join(cwd, 'in/smith_1_10_0.1.ts'))
      return runWorkbench(shardArgs(1), { cwd })
    },
  ],
])('rejects a shard with %s, and writes nothing', async (_, errorCode, damage) => {
  const cwd = copyShards()
  await damage(cwd)
  await expectUsageError(mergeArgs(), errorCode, cwd)
  expect(existsSync(join(cwd, 'all'))).toBe(false)
})

it.each([
  ['merge', 'no-folder'],
  ['merge s1 s3', 'missing-shard'],
  ['merge s1 s2 s3 s2', 'duplicate-shard'],
  ['merge s1 s2 s3 --report s1', 'merge-into-input'],
  ['merge s1 s2 s3 --seed 2', 'merge-options'],
  ['in s1', 'one-folder'],
  ['in --task 0.1 --seed 7 --shard 0/3', 'no-shard'],
  ['in --task 0.1 --seed 7 --shard 4/3', 'no-shard'],
  ['in --task 0.1 --shard 1/3', 'shard-without-seed'],
  ['in --shard 1/3', 'shard-without-task'],
  ['in --task 0.1 --seed 7 --shard 1/3 --report in/out', 'report-in-class'],
  ['in --task 0.1 --seed 7 --shard 1/3 --report s2', 'report-in-use'],
])('class %s fails with %s', async (args, errorCode) => {
  await expectUsageError(['class', ...args.split(' ')], errorCode, graded)
})

it('reports the weakest isolation of any shard', async () => {
  const cwd = copyShards()
  await runWorkbench(shardArgs(2), { cwd, env: { PATH: '' } })
  await runWorkbench(mergeArgs(), { cwd })
  expect(JSON.parse(readFileSync(join(cwd, 'all/class.json'), 'utf8')).isolation).toBe('processes')
})
