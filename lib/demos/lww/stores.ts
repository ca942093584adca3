import { UserError } from '../../common/user-error.ts'
import type { Track } from '../../course/track/load.ts'
import { requireTask } from '../../course/track/resolve-task.ts'
import { starsFile } from '../../course/track/solutions.ts'
import { findProgramFile, isTaskStarted } from '../../course/workspace/current-program.ts'
import type { Learner } from '../../course/workspace/learner.ts'
import type { DemoStore, LwwDemo } from './demo.ts'

export const versionVectorTask = '4.4'
export const lwwTask = '4.3'

/** Our store supports both last-writer-wins and version vectors. */
export function getReferenceStore(track: Track): DemoStore {
  return {
    file: starsFile(requireTask(track, versionVectorTask, '')),
    protocol: 'versions',
    isSubmission: false,
  }
}

/** Uses the learner's store for each task they have started, and falls back to `reference`. */
export function getLearnerStores(
  track: Track,
  reference: DemoStore,
  { workspace }: Learner,
): LwwDemo['stores'] {
  const findStore = (name: string, protocol: DemoStore['protocol']): DemoStore | undefined => {
    const task = requireTask(track, name, '')
    return isTaskStarted(workspace, task)
      ? { file: findProgramFile(workspace, task), protocol, isSubmission: true }
      : undefined
  }
  const vectorStore = findStore(versionVectorTask, 'versions')
  const lwwStore = findStore(lwwTask, 'values')
  if (vectorStore === undefined && lwwStore === undefined)
    throw new UserError(
      'no-own-store',
      `Start task ${lwwTask} or ${versionVectorTask} first, or omit --mine.`,
    )
  return { lww: lwwStore ?? vectorStore ?? reference, vv: vectorStore ?? reference }
}
