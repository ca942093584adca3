import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { UserError } from '../../../lib/common/user-error.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import { toDiskError } from '../../../lib/course/workspace/disk-error.ts'
import { appendEntry } from '../../../lib/course/workspace/journal.ts'
import { probeSaving } from '../../../lib/course/workspace/probe-saving.ts'
import { resetTask } from '../../../lib/course/workspace/reset.ts'
import { readRun, saveRun } from '../../../lib/course/workspace/runs.ts'
import { getWorkspaceSubmission } from '../../../lib/course/workspace/submission.ts'
import { statePath, taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import { isWindows } from '../../support/platform.ts'
import { addFiles } from '../track/exercises.ts'
import { it } from './fixture.ts'

const attempt = { task: '1.1', at: '2026-01-01T10:00:00Z', verdict: 'passed', stars: 1, seed: 7 }

describe('file system errors become UserErrors', () => {
  it.for(['mine', 'mine/.workbench'])('when %s is a file', (file, { root, track }) => {
    addFiles(root, { [file]: '' })
    const error = catchUserError(() => createWorkspace(join(root, 'mine'), track))
    expect(error).toMatchObject({ code: 'not-a-folder', exitCode: 2 })
    expect(error.message).toContain(join(root, 'mine'))
  })

  it('when the journal is a folder', ({ workspace }) => {
    mkdirSync(statePath(workspace, 'attempts.jsonl'))
    expect(catchUserError(() => appendEntry(workspace, { kind: 'attempt', ...attempt })).code).toBe(
      'not-a-file',
    )
  })

  it('when the learner’s file is a folder', ({ workspace, firstTask }) => {
    rmSync(taskFilePath(workspace, firstTask))
    mkdirSync(taskFilePath(workspace, firstTask))
    expect(catchUserError(() => resetTask(workspace, firstTask, 'ts', '')).code).toBe('not-a-file')
  })

  it.skipIf(isWindows)("when the learner's file is a pipe with no writer", ({ workspace, firstTask }) => {
    rmSync(taskFilePath(workspace, firstTask))
    execFileSync('mkfifo', [taskFilePath(workspace, firstTask)])
    expect(catchUserError(() => resetTask(workspace, firstTask, 'ts', '')).code).toBe('not-a-file')
  })

  it('when the workspace was moved, without recreating it', ({ workspace, firstTask }) => {
    renameSync(workspace.folder, `${workspace.folder}-moved`)
    expect(catchUserError(() => appendEntry(workspace, { kind: 'attempt', ...attempt })).code).toBe(
      'workspace-gone',
    )
    expect(catchUserError(() => resetTask(workspace, firstTask, 'ts', '')).code).toBe('workspace-gone')
    expect(catchUserError(() => getWorkspaceSubmission(firstTask, workspace)).code).toBe('workspace-gone')
    expect(existsSync(workspace.folder)).toBe(false)
  })

  it('when a saved run is a folder', ({ workspace }) => {
    mkdirSync(statePath(workspace, 'runs/a.json'), { recursive: true })
    expect(catchUserError(() => readRun(workspace, 'a')).code).toBe('not-a-file')
  })

  it.skipIf(isWindows)('when a folder is read-only', ({ root, track, workspace, onTestFinished }) => {
    const locked = join(root, 'locked')
    mkdirSync(locked)
    for (const folder of [locked, statePath(workspace), statePath(workspace, 'tmp')]) {
      chmodSync(folder, 0o555)
      // Only root can delete the contents of a read-only folder.
      onTestFinished(() => chmodSync(folder, 0o755))
    }
    runUnprivileged(root, () => {
      const error = catchUserError(() => createWorkspace(join(locked, 'mine'), track))
      expect(error).toMatchObject({ code: 'no-permission', exitCode: 3 })
      expect(error.message).toContain(join(locked, 'mine'))
      expect(catchUserError(() => appendEntry(workspace, { kind: 'attempt', ...attempt })).code).toBe(
        'no-permission',
      )
      expect(catchUserError(() => saveRun(workspace, 'a', {})).code).toBe('no-permission')
    })
  })

  it.each([
    ['ENOSPC', 'disk-full', 3],
    ['EDQUOT', 'disk-full', 3],
    ['EACCES', 'no-permission', 3],
    ['EPERM', 'no-permission', 3],
    ['EFBIG', 'file-too-large', 3],
    ['EROFS', 'read-only', 3],
    ['ENOTDIR', 'not-a-folder', 2],
    ['EISDIR', 'not-a-file', 2],
    ['ENAMETOOLONG', 'name-too-long', 2],
    ['EIO', 'disk-failure', 3],
    ['ELOOP', 'endless-link', 2],
  ])('for %s', (code, expectedCode, exitCode) => {
    const error = toDiskError(Object.assign(new Error(code), { code }), '/some/path')
    expect(error).toMatchObject({ code: expectedCode, exitCode })
    expect(error?.message).toContain('/some/path')
  })

  it('unless they indicate a bug', () => {
    expect(toDiskError(Object.assign(new Error(), { code: 'EBADF' }), '/some/path')).toBeUndefined()
    expect(toDiskError(new TypeError('oops'), '/some/path')).toBeUndefined()
  })
})

describe.skipIf(!existsSync('/dev/full'))('a full disk', () => {
  it("doesn't leave an empty journal after the first entry fails", ({ workspace }) => {
    symlinkSync('/dev/full', statePath(workspace, 'tmp', `${process.pid}-attempts.jsonl`))
    expect(catchUserError(() => appendEntry(workspace, { kind: 'attempt', ...attempt })).code).toBe(
      'disk-full',
    )
    expect(existsSync(statePath(workspace, 'attempts.jsonl'))).toBe(false)
  })

  it('makes appendEntry throw disk-full', ({ workspace }) => {
    symlinkSync('/dev/full', statePath(workspace, 'attempts.jsonl'))
    const error = catchUserError(() => appendEntry(workspace, { kind: 'attempt', ...attempt }))
    expect(error).toMatchObject({ code: 'disk-full', exitCode: 3 })
    expect(error.message).toContain('attempts.jsonl')
  })
})

describe('probeSaving', () => {
  it('leaves no file behind, not even an empty journal', ({ workspace }) => {
    const list = () => readdirSync(statePath(workspace), { recursive: true })
    const before = list()
    probeSaving(workspace)
    expect(list()).toEqual(before)
  })

  it.skipIf(isWindows).for(['.', 'attempts.jsonl', 'runs', 'tmp'])(
    'fails if only %s is read-only',
    (locked, { root, workspace }) => {
      appendEntry(workspace, { kind: 'attempt', ...attempt })
      saveRun(workspace, 'a', {})
      for (const name of ['.', 'attempts.jsonl', 'runs', 'tmp']) chmodSync(statePath(workspace, name), 0o777)
      const probe = () => runUnprivileged(root, () => probeSaving(workspace))
      probe()
      chmodSync(statePath(workspace, locked), 0o555)
      const { code } = catchUserError(probe)
      chmodSync(statePath(workspace, locked), 0o777)
      expect(code).toBe(process.geteuid?.() === 0 ? 'other-owner' : 'no-permission')
    },
  )
})

function catchUserError(action: () => unknown): UserError {
  try {
    action()
  } catch (error) {
    if (error instanceof UserError) return error
    throw error
  }
  throw new Error('Expected a UserError')
}

/** Containers often run tests as root, which bypasses file permissions. */
function runUnprivileged(root: string, action: () => void): void {
  const nobodyUid = 65_534
  const uid = process.geteuid?.() ?? nobodyUid
  chmodSync(root, 0o755)
  if (uid === 0) process.seteuid?.(nobodyUid)
  try {
    action()
  } finally {
    if (uid === 0) process.seteuid?.(0)
  }
}
