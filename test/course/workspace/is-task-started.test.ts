import { readFileSync, writeFileSync } from 'node:fs'
import { expect } from 'vitest'
import { isTaskStarted } from '../../../lib/course/workspace/is-task-started.ts'
import { taskFilePath } from '../../../lib/course/workspace/workspace.ts'
import { it } from './fixture.ts'

it('treats a stub from an earlier release as untouched until it is edited', ({ workspace, firstTask }) => {
  const oldStub = readFileSync(new URL('./old-stub.txt', import.meta.url), 'utf8')
  writeFileSync(taskFilePath(workspace, firstTask), oldStub)
  expect(isTaskStarted(workspace, firstTask)).toBe(false)
  writeFileSync(taskFilePath(workspace, firstTask), `${oldStub}// My notes`)
  expect(isTaskStarted(workspace, firstTask)).toBe(true)
})
