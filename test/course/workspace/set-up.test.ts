import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { appendEntry } from '../../../lib/course/workspace/journal.ts'
import { inspectLink } from '../../../lib/course/workspace/link.ts'
import { declareLink } from '../../../lib/course/workspace/npm-manifest.ts'
import { readProgress } from '../../../lib/course/workspace/progress.ts'
import { setUpWorkspace, trySetUpWorkspace } from '../../../lib/course/workspace/set-up.ts'
import { npm } from '../../package/npm.ts'
import { addFiles, createTempFolder } from '../track/exercises.ts'
import { it } from './fixture.ts'

const dist = { 'dist/workbench.js': 'console.log("cli")', 'dist/testing.js': 'console.log("testing")' }
const runNode = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
const runLink = (cwd: string) => runNode(cwd, 'node_modules/gossip-workbench/workbench.js')

describe('the link to the installation', () => {
  it('survives npm install, and works in a subfolder', async ({ workspace }) => {
    const installation = createTempFolder(dist)
    setUpWorkspace(workspace, installation)
    await npm(workspace.folder, 'install', '--offline', '--no-audit')
    const cwd = join(workspace.folder, '1-rumors')
    expect((await npm(cwd, 'exec', '--offline', 'workbench')).stdout).toBe('cli\n')
    expect(runNode(cwd, '-e', 'import("gossip-workbench/testing")').stdout).toBe('testing\n')
    expect(inspectLink(workspace, installation)).toBe('linked')
  })

  it('is broken after the installation moves, until the next upgrade', ({ workspace, root }) => {
    const [before, after] = [createTempFolder(dist), join(root, 'moved #1')]
    setUpWorkspace(workspace, before)
    renameSync(before, after)
    expect([runLink(workspace.folder).status, inspectLink(workspace, after)]).toEqual([3, 'broken'])
    setUpWorkspace(workspace, after)
    expect(runLink(workspace.folder).stdout).toBe('cli\n')
    rmSync(join(workspace.folder, 'node_modules/.bin'), { recursive: true })
    expect(inspectLink(workspace, after)).toBe('broken')
  })

  it('moves with an enclosing clone', ({ workspace, root }) => {
    addFiles(root, dist)
    setUpWorkspace(workspace, root)
    const moved = join(createTempFolder({}), 'moved')
    renameSync(root, moved)
    expect(runLink(join(moved, 'learner')).stdout).toBe('cli\n')
  })

  it("adds one line to a learner's package.json", async ({ workspace }) => {
    const render = (extra: string) =>
      `{\r\n\t"name": "mine",\r\n\t"dependencies": {\r\n\t\t"yjs": "13"${extra}\r\n\t}\r\n}\r\n`
    addFiles(workspace.folder, { 'package.json': render('') })
    declareLink(workspace)
    expect(readFileSync(join(workspace.folder, 'package.json'), 'utf8')).toBe(
      render(',\r\n\t\t"gossip-workbench": "file:.workbench/link"'),
    )
  })

  it.for([
    ['package.json', '{ "broken'],
    ['package.json', '{}'],
    ['node_modules/gossip-workbench/dist/workbench.js', 'mine'],
    ['.workbench/.gitattributes', 'mine'],
  ] as const)('preserves %s with the text %s', ([file, text], { workspace, root }) => {
    addFiles(workspace.folder, { [file]: text })
    trySetUpWorkspace(workspace, root)
    expect(readFileSync(join(workspace.folder, file), 'utf8')).toBe(text)
  })

  it("isn't written to another project's node_modules", ({ workspace, root }) => {
    const shared = createTempFolder({})
    symlinkSync(shared, join(workspace.folder, 'node_modules'), 'junction')
    trySetUpWorkspace(workspace, root)
    expect(readdirSync(shared)).toEqual([])
    expect(existsSync(join(workspace.folder, 'package.json'))).toBe(false)
  })
})

it.for([
  ['early', 'late'],
  ['late', 'early'],
] as const)('merges the progress of the %s branch into the %s one', ([from, into], { workspace }) => {
  const config = ['user.name=x', 'user.email=x@example.com', 'commit.gpgsign=false'].flatMap((c) => ['-c', c])
  const git = (...args: string[]) =>
    execFileSync('git', [...config, ...args], { cwd: workspace.folder, stdio: 'pipe' })
  const commit = () => {
    git('add', '-A')
    git('commit', '-m', 'work')
  }
  const onDay = (day: number) => ({ task: '1.1', at: `2026-01-0${day}T10:00:00.000Z` })
  const cherryPicked = { ...onDay(1), verdict: 'stuck', stars: 0, seed: 1 }
  addFiles(workspace.folder, { '.gitattributes': '*.jsonl merge=binary\n' })
  git('init', '-b', 'early')
  commit()
  git('branch', 'late')

  setUpWorkspace(workspace, createTempFolder(dist))
  appendEntry(workspace, { kind: 'attempt', ...cherryPicked })
  appendEntry(workspace, { kind: 'attempt', ...onDay(2), verdict: 'violated', stars: 0, seed: 1 })
  appendEntry(workspace, { kind: 'challenge', ...onDay(3), slug: 'b' })
  commit()

  git('checkout', 'late')
  setUpWorkspace(workspace, createTempFolder(dist))
  appendEntry(workspace, { kind: 'attempt', ...onDay(4), verdict: 'passed', stars: 1, seed: 1 })
  appendEntry(workspace, { kind: 'challenge', ...onDay(5), slug: 'a' })
  appendEntry(workspace, { kind: 'attempt', ...cherryPicked })
  commit()

  git('checkout', into)
  git('merge', '--no-edit', from)
  expect(readProgress(workspace).get('1.1')).toEqual({
    status: 'passed',
    programs: new Map([[undefined, { hasPassed: true }]]),
    isPartial: false,
    stars: 1,
    attempts: 3,
    hintsSeen: [],
    challenges: ['b', 'a'],
  })
})
