import { join } from 'node:path'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import { createTempFolder, exercises } from '../track/exercises.ts'

export const declarations = 'export interface Node {}\n'

/** Creates a small track and a new workspace for it in a temporary folder. */
export function setUpWorkspace() {
  const root = createTempFolder({ ...exercises, 'dist/types.d.ts': declarations })
  const track = loadTrack(root)
  const [task] = track.tasks
  if (task === undefined) throw new Error('no task')
  const types = join(root, 'dist/types.d.ts')
  return { root, track, task, types, workspace: createWorkspace(join(root, 'learner'), track, { types }) }
}
