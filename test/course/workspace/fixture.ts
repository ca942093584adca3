import { join } from 'node:path'
import { test } from 'vitest'
import { loadTrack, type Track } from '../../../lib/course/track/load.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import type { Workspace } from '../../../lib/course/workspace/workspace.ts'
import { createTempFolder, exercises } from '../track/exercises.ts'

type Fixtures = { root: string; track: Track; firstTask: Task; workspace: Workspace }

/** Gives each test a small track and a new workspace for it, in a temporary folder. */
export const it = test.extend<Fixtures>({
  root: ({ task: _ }, use) => use(createTempFolder(exercises)),
  track: ({ root }, use) => use(loadTrack(root)),
  firstTask: ({ track }, use) => use(track.tasks[0] as Task),
  workspace: ({ root, track }, use) => use(createWorkspace(join(root, 'learner'), track)),
})
