import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { commands } from '../../lib/cli/commands.ts'
import { listAliases } from '../../lib/cli/options/command-names.ts'
import { runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace } from './workbench.ts'

// A new user typed each of these without reading the docs. --trials only makes the demo faster.
it.each([
  'table',
  'table 1.3',
  'grade',
  'hint',
  'start 1',
  'next',
  'hints 1.1',
  'fanout 100',
  'fanout --nodes 100 --target 99%',
  'lww --trials 1',
  'simulate --nodes 10',
  'hint 1.1 --all',
  'questions',
  'interview 2.1',
  'mistakes 1',
])('runs %s in a new workspace', async (args) => {
  const { code } = await runWorkbench(args, { cwd: await createDirWithWorkspace() })
  expect(code).toBe(args === 'grade' ? 1 : 0)
})

it.each([
  ['fanout --rounds 4 10 --target 99.9%', 'fanout --nodes 10 --rounds 4 --target 0.999'],
  ['min-fanout 10 --probability 0.9 --rounds 4', 'fanout --nodes 10 --target 0.9 --rounds 4'],
  ['fanout -n 10 --reliability 0.9 --rounds 4', 'fanout --nodes 10 --target 0.9 --rounds 4'],
  ['mistakes 1.1 no-dedup', 'mistakes no-dedup --task 1.1'],
  ['questions 2.1', 'interview --task 2.1'],
  ['reading basic-broadcast', 'reading --task 1.1'],
])('reads %s as %s', async (short, long) => {
  expect(await runJson(short)).toEqual(await runJson(long))
})

it.each([
  ['grade 3', ['3.1', '3.2', '3.3', '3.4'], 1],
  ['grade 1.1 .', ['1.1'], 1],
  ['grade 1.1 gossip-workspace/1-naive-broadcast', ['1.1'], 1],
  ['grade ./gossip-workspace/0-warm-up/', ['0.1'], 1],
  ['grade 1.1 gossip-workspace/0-warm-up', ['1.1', '0.1'], 1],
  ['test 1.2 --verbose', ['1.2'], 1],
  ['test', ['1.1'], 1],
  ['grade 0.1 --reference', ['0.1'], 0],
  ['check 0.1 --solution', ['0.1'], 0],
])('%s grades %j, and records no pass', async (args, tasks, exitCode) => {
  const cwd = await createDirWithWorkspace()
  const { code, stdout } = await runWorkbench(`${args} --json`, { cwd })
  expect(code).toBe(exitCode)
  expect(JSON.parse(stdout).reports).toMatchObject(tasks.map((task) => ({ task })))
  expect(await runWorkbench(`solution ${tasks[0]}`, { cwd })).toMatchObject({ errorCode: 'not-passed' })
})

it("points at a test file's own import, and says how to run it", async () => {
  const cwd = await createDirWithWorkspace()
  const { stdout } = await runWorkbench('grade 1.1 gossip-workspace/tests/example.test.ts --json', { cwd })
  expect(stdout).toMatch(/example\.test\.ts:1:.*npx vitest run/)
  expect((await runWorkbench('grade gossip-workspace/tests/example.test.ts', { cwd })).stderr).toContain(
    'vitest',
  )
})

it('goes through a topic by name, and calls no hint the last while others are unseen', async () => {
  const cwd = await createDirWithWorkspace()
  for (const step of ['nudge', 'approach'])
    expect(await runJson('hint 1.1 --topic quiet', { cwd })).toMatchObject({ topic: 'Going quiet', step })
  for (const option of ['--topic unusual-keys-and-values', '--level 14'])
    expect((await runWorkbench(`hint 4.3 ${option}`, { cwd })).stderr).toContain('no further hints')
})

it('shows every hint with --all', async () => {
  const second = await runJson('hint 1.1 --level 2')
  const all = await runJson('hint 1.1 --all')
  expect(all).toHaveLength(second.of)
  expect(all[1]).toEqual(second)
})

it("lists the reading for all of a part's tasks", async () => {
  const all: { tasks: string[] }[] = await runJson('reading')
  const inPart = all.filter(({ tasks }) => tasks.some((task) => task.startsWith('3.')))
  expect(await runJson('reading 3')).toEqual(inPart)
})

it.each([
  ['tabel --help', 'table'],
  ['grade 1.2 --verbos', '--verbose'],
  ['propogation 1.3', 'propagation'],
  ['compute fanout', 'fanout'],
  ['demo lww', 'lww-demo'],
  ['concetps fanout', 'concepts'],
  ['undo reset', undefined],
  ['restore 1.1', undefined],
  ['resume', undefined],
  ['reset 1.1 --undo', undefined],
  ['reset 1.1 --to 1.2', undefined],
  ['reset hints', undefined],
  ['reset basic', undefined],
  ['reset 1', undefined],
  ['help 1.2', undefined],
])('answers %s with the suggestion %s, and runs nothing', async (args, expected) => {
  const { code, stdout, stderr } = await runWorkbench(args, { cwd: await createDirWithWorkspace() })
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
  expect(/Did you mean (.*)\?/.exec(stderr)?.[1]).toBe(expected)
})

it('gives each name to only one command', () => {
  const names = commands.flatMap((command) => [command.name, ...listAliases(command)])
  expect([...new Set(names)]).toEqual(names)
})

it("replays another file's last failure by its task", async () => {
  const cwd = await createDirWithWorkspace()
  writeFileSync(
    join(cwd, 'mine.js'),
    "export default (node) => node.on('echo', () => ({ type: 'echo_ok', echo: 1 }))",
  )
  const codes: (number | null)[] = []
  for (const command of ['grade 0.1 mine.js', 'replay 0.1 --file mine.js', 'replay 0.1'])
    codes.push((await runWorkbench(command, { cwd })).code)
  expect(codes).toEqual([1, 1, 2])
})
