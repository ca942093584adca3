import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findWorkspace } from '../../../lib/course/workspace/find.ts'
import { createTempFolder } from '../track/exercises.ts'

describe('findWorkspace', () => {
  it.each(['.', 'a', 'a/b', 'a/b/not-there-yet'])('searches upward from %s', (from) => {
    const folder = createTempFolder({ '.workbench/gossip-workbench.txt': '', 'a/b/file.ts': '' })
    expect(findWorkspace(join(folder, from))).toEqual({ folder })
  })

  it('prefers the nearest workspace', () => {
    const folder = createTempFolder({
      '.workbench/gossip-workbench.txt': '',
      'a/.workbench/gossip-workbench.txt': '',
    })
    expect(findWorkspace(join(folder, 'a'))).toEqual({ folder: join(folder, 'a') })
  })

  it('ignores a regular file named .workbench', () => {
    const folder = createTempFolder({ '.workbench/gossip-workbench.txt': '', 'a/.workbench': '' })
    expect(findWorkspace(join(folder, 'a'))).toEqual({ folder })
  })

  it('follows a link into a workspace', () => {
    const root = createTempFolder({ 'ws/.workbench/gossip-workbench.txt': '', 'ws/a/x': '' })
    symlinkSync(join(root, 'ws/a'), join(root, 'link'), 'junction')
    expect(findWorkspace(join(root, 'link'))).toEqual({ folder: join(root, 'ws') })
  })

  it("uses the shell's path to return through a link out of a workspace", () => {
    const root = createTempFolder({
      'ws/.workbench/gossip-workbench.txt': '',
      'elsewhere/a/x': '',
      'unrelated/x': '',
    })
    const link = join(root, 'ws/link')
    symlinkSync(join(root, 'elsewhere'), link, 'junction')
    expect(findWorkspace(join(root, 'elsewhere'), link)).toEqual({ folder: join(root, 'ws') })
    expect(findWorkspace(join(root, 'elsewhere/a'), link)).toEqual({ folder: join(root, 'ws') })
    expect(findWorkspace(join(root, 'unrelated'), link)).toBeUndefined()
  })

  it('returns undefined outside a workspace', () => {
    expect(findWorkspace(createTempFolder())).toBeUndefined()
  })
})
