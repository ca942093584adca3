import { join } from 'node:path'
import { expect, inject, it } from 'vitest'
import { ownSubmission } from '../../lib/cli/submission.ts'
import { loadTrack } from '../../lib/track/load.ts'
import { packageRoot } from '../../lib/track/root.ts'
import type { Task } from '../../lib/track/task.ts'

it('grading in a workspace that was moved says so, and does not advise a reset', () => {
  const task = loadTrack(packageRoot()).tasks[0] as Task
  const workspace = { folder: join(inject('folders'), 'moved-away') }
  expect(() => ownSubmission(task, workspace)).toThrow('If you have moved it')
})
