import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findWorkspace } from '../../../lib/course/workspace/find.ts'
import { createTempFolder } from '../track/exercises.ts'

describe('findWorkspace', () => {
  it.each(['.', 'a', 'a/b', 'a/b/not-there-yet'])('searches upward from %s', (from) => {
    const folder = createTempFolder({ '.workbench/progress.json': '{}', 'a/b/file.ts': '' })
    expect(findWorkspace(join(folder, from))).toEqual({ folder })
  })

  it('prefers the nearest workspace', () => {
    const folder = createTempFolder({ '.workbench/x': '', 'a/.workbench/x': '' })
    expect(findWorkspace(join(folder, 'a'))).toEqual({ folder: join(folder, 'a') })
  })

  it('ignores a regular file named .workbench', () => {
    const folder = createTempFolder({ '.workbench/x': '', 'a/.workbench': '' })
    expect(findWorkspace(join(folder, 'a'))).toEqual({ folder })
  })

  it('returns undefined outside a workspace', () => {
    expect(findWorkspace(createTempFolder())).toBeUndefined()
  })
})
