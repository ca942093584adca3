import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { getDeclarationsPath } from '../../../lib/course/track/root.ts'
import { createWorkspace, ensureWorkspace } from '../../../lib/course/workspace/create.ts'
import { taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import { addFiles, buildTaskFiles } from '../track/exercises.ts'
import { it } from './fixture.ts'

describe('createWorkspace', () => {
  it('creates stubs, a README and editor configuration', ({ workspace }) => {
    expect(listFiles(workspace.folder)).toEqual([
      '.gitignore',
      '.npmrc',
      '.vscode/launch.json',
      '.workbench/gossip-workbench.txt',
      '.workbench/types/gossip-workbench.d.ts',
      '.workbench/types/node-api.md',
      '.workbench/types/node-crypto.d.ts',
      '1-rumors/1-first-word.ts',
      '1-rumors/2-second-hand.ts',
      '2-trees/1-tree-house.ts',
      'README.md',
      'tests/example.test.ts',
      'tests/tsconfig.json',
      'tsconfig.json',
      'vitest.config.mjs',
    ])
  })

  it('throws an internal error if a task has no stub', ({ root, track, firstTask }) => {
    rmSync(join(firstTask.folder, 'stub.ts'))
    const create = () => createWorkspace(join(root, 'another'), track)
    expect(create).toThrow(/1-first-word.stub\.ts/)
    expect(create).not.toThrow(UserError)
  })

  it('preserves existing files', ({ root, track }) => {
    addFiles(root, { 'mine/README.md': 'mine', 'mine/1-rumors/1-first-word.ts': 'mine too' })
    const workspace = createWorkspace(join(root, 'mine'), track)
    expect(readFileSync(join(workspace.folder, 'README.md'), 'utf8')).toBe('mine')
    expect(readFileSync(join(workspace.folder, '1-rumors/1-first-word.ts'), 'utf8')).toBe('mine too')
    expect(existsSync(join(workspace.folder, 'tsconfig.json'))).toBe(true)
  })
})

describe('ensureWorkspace', () => {
  it.for(['tests/example.test.ts', '.vscode/launch.json'])(
    'preserves an edited %s',
    (file, { workspace, track }) => {
      addFiles(workspace.folder, { [file]: 'mine' })
      ensureWorkspace(workspace, track)
      expect(readFileSync(join(workspace.folder, file), 'utf8')).toBe('mine')
    },
  )

  it('adds nothing to a complete workspace', ({ workspace, track }) => {
    expect(ensureWorkspace(workspace, track)).toEqual([])
  })

  it("preserves a learner's file, even an empty one", ({ workspace, track, firstTask }) => {
    writeFileSync(taskFilePath(workspace, firstTask), '')
    ensureWorkspace(workspace, track)
    expect(readFileSync(taskFilePath(workspace, firstTask), 'utf8')).toBe('')
  })

  it('copies the stubs of new tasks, including optional ones', ({ root, workspace }) => {
    addFiles(root, {
      'exercises/0-before/README.md': '# 0. Before\n\nText.\n',
      ...buildTaskFiles('0-before/1-stretch', { title: 'Stretch', text: 'Reach.', level: 'beginner' }),
      'exercises/0-before/1-stretch/stub.ts': 'export default 0\n',
      ...buildTaskFiles('2-trees/2-crown', { title: 'Climb Higher', text: 'Up.', level: 'advanced' }),
      'exercises/2-trees/2-crown/stub.ts': 'export default 2\n',
    })
    const added = ensureWorkspace(workspace, loadTrack(root))
    expect(added).toEqual(
      ['0-before/1-stretch.ts', '2-trees/2-crown.ts'].map((file) => join(workspace.folder, file)),
    )
    expect(readFileSync(String(added[1]), 'utf8')).toBe('export default 2\n')
  })

  it('restores a deleted launch.json', ({ workspace, track }) => {
    rmSync(join(workspace.folder, '.vscode'), { recursive: true })
    const path = join(workspace.folder, '.vscode/launch.json')
    expect(ensureWorkspace(workspace, track)).toEqual([path])
    expect(JSON.parse(readFileSync(path, 'utf8')).configurations).toMatchObject([
      { request: 'attach', port: 9229 },
    ])
  })

  it('restores a deleted stub', ({ workspace, track, firstTask }) => {
    rmSync(taskFilePath(workspace, firstTask))
    expect(ensureWorkspace(workspace, track)).toEqual([taskFilePath(workspace, firstTask)])
  })

  it.for(['export interface Node { older: true }\n', ''])(
    'replaces outdated type declarations',
    (outdated, { workspace, track }) => {
      const path = join(workspace.folder, '.workbench/types/gossip-workbench.d.ts')
      writeFileSync(path, outdated)
      ensureWorkspace(workspace, track)
      expect(readFileSync(path, 'utf8')).toBe(readFileSync(getDeclarationsPath(), 'utf8'))
    },
  )
})

function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .sort()
}
