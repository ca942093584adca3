import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { locateWorkspace } from '../../lib/course/workspace/find.ts'
import { markerPath } from '../../lib/course/workspace/workspace.ts'
import { expectUsageError, runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, spawnWorkbench } from './workbench.ts'

const pass = { kind: 'attempt', task: '1.1', at: '', verdict: 'passed', stars: 0, seed: 1 }
const journal = { '.workbench/attempts.jsonl': JSON.stringify(pass) }
const types = { '.workbench/types/gossip-workbench.d.ts': '' }
const foreign = { '.workbench/settings.json': '{}' }
const program = { '1-naive-broadcast/1-basic-broadcast.ts': '// mine' }

const list = (folder: string) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

describe("a folder that isn't ours", () => {
  it.for([
    ['a foreign .workbench', '.', foreign],
    ['a foreign .workbench', 'code', foreign],
    ['a foreign journal', 'code', { '.workbench/attempts.jsonl': '{"job":1}' }],
    ['a foreign .workbench and a program', '.', { ...foreign, ...program }],
    ['foreign runs and a program', '.', { '.workbench/runs/x.json': '{}', ...program }],
    ['a stray program', 'code', program],
  ] as const)('is unchanged if it has %s, and start runs in %s', async ([, from, files]) => {
    const folder = createTempDir({ ...files, 'code/notes': '' })
    const before = list(folder)
    const cwd = join(folder, from)
    await runWorkbench('start', { cwd })
    expect(locateWorkspace(cwd)).toEqual({ folder: join(cwd, 'gossip-workspace') })
    expect(list(folder).filter((path) => !path.includes('gossip-workspace'))).toEqual(before)
  })

  it('is unchanged by grading a file in it', async () => {
    const cwd = createTempDir({ ...foreign, ...program })
    const before = list(cwd)
    const { stdout } = await runWorkbench(['grade', '1.1', '--json', '--file', ...Object.keys(program)], {
      cwd,
    })
    expect(JSON.parse(stdout).reports).toHaveLength(1)
    expect(list(cwd)).toEqual(before)
  })

  it.for(['package.json', '.workbench/settings.json', '.workbench/runs/x.json'])(
    'is rejected if it has our name and %s',
    async (file) => {
      const cwd = createTempDir({ [`gossip-workspace/${file}`]: '{}' })
      const before = list(cwd)
      await expectUsageError('start', 'folder-in-use', cwd)
      expect(list(cwd)).toEqual(before)
    },
  )
})

it('creates a workspace in an empty Git repository', async () => {
  const cwd = createTempDir({ 'gossip-workspace/.git/HEAD': '' })
  expect((await runWorkbench('start', { cwd })).code).toBe(0)
})

it.for([
  ['type declarations', types],
  ['a journal and its backup', { ...journal, '.workbench/attempts.jsonl.bak': '' }],
] as const)('recognizes and marks an older workspace that has only %s', async ([, files]) => {
  const folder = createTempDir(files)
  expect(locateWorkspace(folder)).toEqual({ folder })
  await runWorkbench('start', { cwd: folder })
  expect(existsSync(markerPath({ folder }))).toBe(true)
})

describe('a folder that an older version took over', () => {
  it.for(['home', 'other'])('keeps its progress, and gets no project files (%s)', async (kind) => {
    const theirs = '.workbench/tmp/upload'
    const cwd = createTempDir({ ...types, ...journal, [theirs]: '', ...(kind === 'other' && foreign) })
    const env = kind === 'home' ? { HOME: cwd, USERPROFILE: cwd } : {}
    const { stderr } = await spawnWorkbench(['start'], { cwd, env })
    expect(stderr).toContain('An earlier version made')
    expect(readdirSync(cwd).filter((name) => !/^\d-/.test(name))).toEqual(['.workbench'])
    expect([join(cwd, theirs), markerPath({ folder: cwd })].map(existsSync)).toEqual([true, false])
    expect((await runJson('list', { cwd }))[0]).toMatchObject({ status: 'passed' })
  })

  it("doesn't hide a workspace inside it", async () => {
    const cwd = await createDirWithWorkspace({ ...types, ...foreign })
    expect(locateWorkspace(cwd)).toEqual({ folder: join(cwd, 'gossip-workspace') })
  })
})
