import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { listStubVersions, readStub } from '../../lib/course/track/stubs.ts'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { readProgram } from '../support/program-files.ts'
import { expectSuccess, runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, track } from './workbench.ts'

const task = requireTask(track, '1.1', '.')
const [oldStub = ''] = listStubVersions(task, 'ts')
const commented = `${oldStub}// Ask about this.\n`

async function setUp(source: string) {
  const cwd = await createDirWithWorkspace()
  const file = join(cwd, learnerProgramPath)
  writeFileSync(file, source)
  return { cwd, file, workspace: { folder: join(cwd, 'gossip-workspace') } }
}

it('updates an untouched old stub on start', async () => {
  const { cwd, file } = await setUp(oldStub)
  expect((await runWorkbench('start', { cwd })).stderr).toContain('Updated 1 stub ')
  expect(readFileSync(file, 'utf8')).toBe(readStub(task))
})

it.each([
  ['tracks', '.', true],
  ["doesn't track", '.workbench', false],
])('updates an old stub that Git %s, or else says how to', async (_, added, isKept) => {
  const { cwd, file, workspace } = await setUp(oldStub)
  execFileSync('git', ['init'], { cwd, stdio: 'pipe' })
  execFileSync('git', ['add', added], { cwd: workspace.folder, stdio: 'pipe' })
  await runWorkbench('start', { cwd })
  expect(readFileSync(file, 'utf8')).toBe(isKept ? oldStub : readStub(task))
  expect((await runWorkbench('show 1.1', { cwd })).stderr.includes('reset 1.1')).toBe(isKept)
  await runWorkbench('reset 1.1', { cwd })
  expect(readFileSync(file, 'utf8')).toBe(readStub(task))
})

it("keeps an old stub with the learner's comment, and backs it up on a reset", async () => {
  const { cwd, file } = await setUp(commented)
  await runWorkbench('start', { cwd })
  expect(readFileSync(file, 'utf8')).toBe(commented)
  await runWorkbench('reset 1.1', { cwd })
  expect(readFileSync(`${file}.backup-1`, 'utf8')).toBe(commented)
})

it.each([
  [['violated'], 'new'],
  [['passed', 'violated'], 'passed'],
])('lists a stub with the attempts %j as %s', async (verdicts, status) => {
  const { cwd, workspace } = await setUp('export default function () {}')
  for (const verdict of verdicts)
    appendEntry(workspace, { kind: 'attempt', task: '1.1', at: '', verdict, stars: 0, seed: 1 })
  expect((await runJson('list', { cwd }))[0]).toMatchObject({ setback: 'failed' })
  await runWorkbench('reset 1.1', { cwd })
  expect((await runJson('list', { cwd }))[0]).toMatchObject({ status, setback: null })
  expect(await expectSuccess('status', { cwd })).not.toMatch(/failed|latest/)
})

it("lists a Go program's failure, although the task's file is a stub", async () => {
  const { cwd, workspace } = await setUp(oldStub)
  writeFileSync(join(workspace.folder, 'main.go'), 'package main\n')
  appendEntry(workspace, {
    kind: 'attempt',
    task: '1.1',
    at: '',
    verdict: 'violated',
    stars: 0,
    seed: 1,
    program: 'main.go',
  })
  expect((await runJson('list', { cwd }))[0]).toMatchObject({ setback: 'failed' })
})

it("blames the learner's line for a bad message, and not the counting code in 2.5's old stub", async () => {
  const badSend = "node.every(100, () => node.send('n1', { type: 'gossip_sync', seen: new Set() }))"
  const source = readProgram('2.5-wraps-node-methods').replace('  const seen', `${badSend}\n$&`)
  const { stdout } = await runWorkbench('table 2.5 --file a.ts', { cwd: createTempDir({ 'a.ts': source }) })
  expect(stdout).toContain(`a.ts:${source.split('\n').indexOf(badSend) + 1}:`)
})
