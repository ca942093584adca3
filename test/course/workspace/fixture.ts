import { join } from 'node:path'
import { test } from 'vitest'
import { loadTrack, type Track } from '../../../lib/course/track/load.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import type { Workspace } from '../../../lib/course/workspace/workspace.ts'
import { createTempFolder, exercises } from '../track/exercises.ts'

export const declarations = 'export interface Node {}\n'

type Fixtures = { root: string; types: string; track: Track; firstTask: Task; workspace: Workspace }

/** Gives each test a small track and a new workspace for it, in a temporary folder. */
export const it = test.extend<Fixtures>({
  root: ({ task: _ }, use) => use(createTempFolder({ ...exercises, 'dist/types.d.ts': declarations })),
  types: ({ root }, use) => use(join(root, 'dist/types.d.ts')),
  track: ({ root }, use) => use(loadTrack(root)),
  firstTask: ({ track }, use) => use(track.tasks[0] as Task),
  workspace: ({ root, track, types }, use) => use(createWorkspace(join(root, 'learner'), track, { types })),
})
