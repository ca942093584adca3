import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { resetTask } from '../../../lib/course/workspace/reset.ts'
import { taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import { it } from './fixture.ts'

describe('resetTask', () => {
  it('backs up each version of the learner’s file and restores the stub', ({ workspace, firstTask }) => {
    const file = taskFilePath(workspace, firstTask)
    writeFileSync(file, 'my work')
    expect(resetTask(workspace, firstTask, 'ts', '')).toEqual({ file, backups: [`${file}.backup-1`] })
    writeFileSync(file, 'later work')
    resetTask(workspace, firstTask, 'ts', '')
    expect(readFileSync(`${file}.backup-1`, 'utf8')).toBe('my work')
    expect(readFileSync(`${file}.backup-2`, 'utf8')).toBe('later work')
    expect(readFileSync(file, 'utf8')).toBe(readFileSync(join(firstTask.folder, 'stub.ts'), 'utf8'))
  })

  it('restores the stub of a deleted file, with nothing to back up', ({ workspace, firstTask }) => {
    const file = taskFilePath(workspace, firstTask)
    rmSync(file)
    expect(resetTask(workspace, firstTask, 'ts', '')).toEqual({ file, backups: [] })
    expect(readFileSync(file, 'utf8')).toBe(readFileSync(join(firstTask.folder, 'stub.ts'), 'utf8'))
  })

  it("doesn't back up an untouched stub", ({ workspace, firstTask }) => {
    expect(resetTask(workspace, firstTask, 'ts', '')).toEqual({
      file: taskFilePath(workspace, firstTask),
      backups: [],
    })
  })
})
