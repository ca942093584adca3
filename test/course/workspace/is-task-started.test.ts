import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { isTaskStarted } from '../../../lib/course/workspace/is-task-started.ts'
import { taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import { setUpWorkspace } from './fixture.ts'

it('treats a stub from an earlier release as untouched until it is edited', () => {
  const { workspace, task } = setUpWorkspace()
  const oldStub = readFileSync(new URL('./old-stub.txt', import.meta.url), 'utf8')
  writeFileSync(taskFilePath(workspace, task), oldStub)
  expect(isTaskStarted(workspace, task)).toBe(false)
  writeFileSync(taskFilePath(workspace, task), `${oldStub}// My notes`)
  expect(isTaskStarted(workspace, task)).toBe(true)
})
