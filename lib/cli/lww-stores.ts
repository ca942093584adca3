import type { Track } from '../course/track/load.ts'
import { solutionFile } from '../course/track/solutions.ts'
import { isTaskStarted } from '../course/workspace/is-task-started.ts'
import { taskFilePath } from '../course/workspace/workspace.ts'
import type { DemoStore, LwwDemo } from '../demos/lww/demo.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { Learner } from './learner.ts'
import { requireTask } from './resolve-task.ts'

/** The task whose solution knows both rules, and the one that has the last writer's alone. */
export const versionVectorTask = '4.4'
export const lwwTask = '4.3'

/** Ours, which knows both rules. */
export function getReferenceStore(track: Track): DemoStore {
  return {
    file: solutionFile(requireTask(track, versionVectorTask, '')),
    protocol: 'versions',
    isSubmission: false,
  }
}

/** The learner's own stores where they have begun them; the model solution stands in for the other. */
export function getLearnerStores(track: Track, model: DemoStore, { workspace }: Learner): LwwDemo['stores'] {
  const own = (name: string, speaks: DemoStore['protocol']): DemoStore | undefined => {
    const task = requireTask(track, name, '')
    return isTaskStarted(workspace, task)
      ? { file: taskFilePath(workspace, task), protocol: speaks, isSubmission: true }
      : undefined
  }
  const versions = own(versionVectorTask, 'versions')
  const values = own(lwwTask, 'values')
  if (versions === undefined && values === undefined) throw new UserError('no-own-store', noOwnStore)
  return { lww: values ?? versions ?? model, vv: versions ?? model }
}

const noOwnStore = `You have begun neither ${lwwTask} nor ${versionVectorTask} in this workspace: both are the stubs still. Write one of them first, or leave --mine out.`
