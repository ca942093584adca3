import { join } from 'node:path'
import { expect, inject, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { getWorkspaceSubmission } from '../../../lib/course/workspace/submission.ts'

it('reports a moved workspace instead of a missing task file', () => {
  const task = loadTrack(findPackageRoot()).tasks[0] as Task
  const workspace = { folder: join(inject('folders'), 'moved-away') }
  expect(() => getWorkspaceSubmission(task, workspace)).toThrow(
    expect.objectContaining({ code: 'workspace-gone' }),
  )
})
