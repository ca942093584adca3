import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { createWorkspace, ensureWorkspace } from '../../../lib/course/workspace/create.ts'
import { findWorkspace } from '../../../lib/course/workspace/find.ts'
import { taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import { UserError } from '../../../lib/simulator/protocol/user-error.ts'
import { addFiles } from '../track/exercises.ts'
import { declarations, setUpWorkspace } from './fixture.ts'

describe('createWorkspace', () => {
  it('creates stubs, a README and editor configuration', () => {
    const { workspace } = setUpWorkspace()
    expect(listFiles(workspace.folder)).toEqual([
      '.gitignore',
      '.workbench/types/gossip-workbench.d.ts',
      '1-rumors/1-first-word.ts',
      '1-rumors/2-second-hand.ts',
      '2-trees/1-tree-house.ts',
      'README.md',
      'tsconfig.json',
    ])
  })

  it('copies stubs verbatim', () => {
    const { workspace, task } = setUpWorkspace()
    expect(readFileSync(taskFilePath(workspace, task), 'utf8')).toBe(
      readFileSync(join(task.folder, 'stub.ts'), 'utf8'),
    )
  })

  it('throws an internal error if a task has no stub', () => {
    const { root, track, task, types } = setUpWorkspace()
    rmSync(join(task.folder, 'stub.ts'))
    const create = () => createWorkspace(join(root, 'another'), track, { types })
    expect(create).toThrow(/1-first-word.stub\.ts/)
    expect(create).not.toThrow(UserError)
  })

  it('creates a workspace that can be found from a subfolder', () => {
    const { workspace } = setUpWorkspace()
    expect(findWorkspace(join(workspace.folder, '1-rumors'))).toEqual(workspace)
  })

  it('preserves existing files', () => {
    const { root, track, types } = setUpWorkspace()
    addFiles(root, { 'mine/README.md': 'mine', 'mine/1-rumors/1-first-word.ts': 'mine too' })
    const workspace = createWorkspace(join(root, 'mine'), track, { types })
    expect(readFileSync(join(workspace.folder, 'README.md'), 'utf8')).toBe('mine')
    expect(readFileSync(join(workspace.folder, '1-rumors/1-first-word.ts'), 'utf8')).toBe('mine too')
    expect(existsSync(join(workspace.folder, 'tsconfig.json'))).toBe(true)
  })
})

describe('ensureWorkspace', () => {
  it('adds nothing to a complete workspace', () => {
    const { workspace, track, types } = setUpWorkspace()
    expect(ensureWorkspace(workspace, track, { types })).toEqual([])
  })

  it("preserves a learner's file, even an empty one", () => {
    const { workspace, track, types, task } = setUpWorkspace()
    writeFileSync(taskFilePath(workspace, task), '')
    ensureWorkspace(workspace, track, { types })
    expect(readFileSync(taskFilePath(workspace, task), 'utf8')).toBe('')
  })

  it('adds stubs for new tasks', () => {
    const { root, workspace, types } = setUpWorkspace()
    addFiles(root, {
      'exercises/2-trees/2-crown/task.md': '---\ntitle: Climb Higher\nlevel: advanced\n---\n\nUp.\n',
      'exercises/2-trees/2-crown/stub.ts': 'export default 2\n',
    })
    const added = ensureWorkspace(workspace, loadTrack(root), { types })
    expect(added).toEqual([join(workspace.folder, '2-trees/2-crown.ts')])
    expect(readFileSync(String(added[0]), 'utf8')).toBe('export default 2\n')
  })

  it('adds stubs for optional tasks', () => {
    const { root, workspace, types } = setUpWorkspace()
    addFiles(root, {
      'exercises/0-before/subtrack.md': '---\ntitle: Before\n---\n\nText.\n',
      'exercises/0-before/1-stretch/task.md': '---\ntitle: Stretch\nlevel: beginner\n---\n\nReach.\n',
      'exercises/0-before/1-stretch/stub.ts': 'export default 0\n',
    })
    const added = ensureWorkspace(workspace, loadTrack(root), { types })
    expect(added).toEqual([join(workspace.folder, '0-before/1-stretch.ts')])
  })

  it('restores a deleted stub', () => {
    const { workspace, track, types, task } = setUpWorkspace()
    rmSync(taskFilePath(workspace, task))
    expect(ensureWorkspace(workspace, track, { types })).toEqual([taskFilePath(workspace, task)])
  })

  it.each(['export interface Node { older: true }\n', ''])(
    'replaces outdated type declarations',
    (outdated) => {
      const { workspace, track, types } = setUpWorkspace()
      const path = join(workspace.folder, '.workbench/types/gossip-workbench.d.ts')
      writeFileSync(path, outdated)
      ensureWorkspace(workspace, track, { types })
      expect(readFileSync(path, 'utf8')).toBe(declarations)
    },
  )
})

function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .sort()
}
