import { join } from 'node:path'
import type { Task } from '../course/track/task.ts'
import { findWorkspace } from '../course/workspace/find.ts'
import { emptyProgress, getTaskProgress, type Progress } from '../course/workspace/progress.ts'
import { readProgress } from '../course/workspace/read-progress.ts'
import type { Workspace } from '../course/workspace/workspace.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { TrackEntry } from '../ui/text/track-text.ts'
import type { CliContext } from './context.ts'

/** The workspace that the person is in, and how far they have come there. */
export type Learner = { workspace: Workspace; progress: Progress }

/** Where `start` makes a workspace. */
export const defaultWorkspaceName = 'gossip-workspace'

/** The workspace around a folder, or the one that `start` made in it. */
export function locateWorkspace(folder: string): Workspace | undefined {
  return findWorkspace(folder) ?? findWorkspace(join(folder, defaultWorkspaceName))
}

/** Undefined where there is no workspace. Says what was put right on the way. */
export function findLearner(context: CliContext): Learner | undefined {
  const workspace = locateWorkspace(context.cwd)
  return workspace && learnerIn(workspace, context)
}

export function requireLearner(context: CliContext): Learner {
  return learnerIn(requireWorkspace(context), context)
}

export function requireWorkspace({ cwd }: CliContext): Workspace {
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) throw new UserError('no-workspace', noWorkspace)
  return workspace
}

function learnerIn(workspace: Workspace, { notify }: CliContext): Learner {
  const { progress, notice } = readProgress(workspace)
  if (notice !== undefined) notify(notice)
  return { workspace, progress }
}

/** Tasks with the learner's progress; everything is new to somebody without a workspace. */
export function buildTrackEntries(tasks: Task[], learner: Learner | undefined): TrackEntry[] {
  return tasks.map((task) => {
    const { status, stars } = getTaskProgress(learner?.progress ?? emptyProgress, task)
    return { task, status, stars }
  })
}

const noWorkspace =
  'There is no workspace in this folder or above it. Go to yours, or make one with `npx workbench start`.'
