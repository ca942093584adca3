import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  findJournalDamage,
  journalPath,
  localPassesPath,
  syncAndReadJournal,
} from '../../lib/course/workspace/journal.ts'
import { markerPath } from '../../lib/course/workspace/workspace.ts'
import { snapshotFolder } from '../course/workspace/clone-fixture.ts'
import { expectUsageError, runJson, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const readStored = (release: string, name: string) =>
  readFileSync(new URL(`../stored/journal/${release}/${name}`, import.meta.url), 'utf8')

const restore = (release: string) => ({
  folder: createTempDir({
    '.workbench/attempts.jsonl': readStored(release, 'attempts.jsonl'),
    '.workbench/gossip-workbench.txt': readStored(release, 'gossip-workbench.txt'),
  }),
})

const readLines = (release: string) =>
  readStored(release, 'attempts.jsonl')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

describe('a stored journal', () => {
  it.for(['3.2.3', '3.2.2'])('from %s opens with every field of every entry', (release) => {
    expect(syncAndReadJournal(restore(release))).toEqual(readLines(release))
  })

  it('from 2.0.0 opens with every entry but its repair, and marks no hint of today as seen', async () => {
    const workspace = restore('2.0.0')
    const expected = readLines('2.0.0').filter(({ kind }) => kind !== 'repair')
    expect(syncAndReadJournal(workspace)).toMatchObject(expected)
    const firstHint = (await runWorkbench('hint 1.1', { cwd: restore('2.0.0').folder })).stdout
    expect(firstHint).toContain('Getting started')
  })

  it("from 4.0.0 has each task's last grading or choice as its program", async () => {
    const { folder } = restore('4.0.0')
    await runWorkbench('start', { cwd: folder })
    const rows: { task: string; file: string; status: string }[] = await runJson('list', { cwd: folder })
    const programs = rows.map(({ task, file, status }) => [
      task,
      relative(folder, file).replaceAll(sep, '/'),
      status,
    ])
    expect(programs.slice(0, 6)).toEqual([
      ['1.1', '1-naive-broadcast/1-basic-broadcast.ts', 'started'],
      ['1.2', '1-naive-broadcast/2-tree-topology.ts', 'passed'],
      ['1.3', '../mine/main.go', 'started'],
      ['1.4', '../my go/main.go', 'started'],
      ['1.5', 'go-tasks/1.5-partition-healing/main.go', 'new'],
      ['2.1', 'go-tasks/2.1-gossip-fanout/main.go', 'new'],
    ])
    expect((await runWorkbench('list', { cwd: folder })).stdout).toMatch(/0\.1 .* passed \(Go\)/)
    expect((await runWorkbench('status', { cwd: folder })).stdout).toContain('../echo ../mine/main.go')
    expect(findJournalDamage(journalPath({ folder }))).toBeUndefined()
    expect(readFileSync(journalPath({ folder }), 'utf8')).toBe(readStored('4.0.0', 'attempts.jsonl'))
  })

  it.for(['3.2.3', '3.2.2', '2.0.0'])('from %s shows its progress, and stays as it was', async (release) => {
    const workspace = restore(release)
    await runWorkbench('start', { cwd: workspace.folder })
    const tasks: { task: string; status: string }[] = await runJson('list', { cwd: workspace.folder })
    const passed = tasks.filter(({ status }) => status === 'passed').map(({ task }) => task)
    expect(passed).toEqual(['1.2'])
    expect(findJournalDamage(journalPath(workspace))).toBeUndefined()
    expect(readFileSync(journalPath(workspace), 'utf8')).toBe(readStored(release, 'attempts.jsonl'))
  })
})

describe('a file from a newer release', () => {
  const entry = '{"version":2,"kind":"attempt","task":"1.1"}\n'

  it.for(['list', 'hint 1.1', 'start'])('stops `%s` if it is the marker', async (command) => {
    const workspace = restore('3.2.3')
    appendFileSync(markerPath(workspace), 'format: 2\n')
    const before = snapshotFolder(workspace.folder)
    await expectUsageError(command, 'newer-format', workspace.folder)
    expect(snapshotFolder(workspace.folder)).toEqual(before)
  })

  it.for([journalPath, localPassesPath])('stops a command if it is the %o', async (getPath) => {
    const workspace = restore('3.2.3')
    syncAndReadJournal(workspace)
    writeFileSync(getPath(workspace), entry)
    const before = snapshotFolder(join(workspace.folder, '.workbench'))
    expect(await expectUsageError('hint 1.1', 'newer-format', workspace.folder)).toContain(getPath(workspace))
    expect(snapshotFolder(join(workspace.folder, '.workbench'))).toEqual(before)
  })
})
