import { UserError } from '../../common/user-error.ts'
import type { Task } from '../track/task.ts'
import { locateWorkspace } from './find.ts'
import { countEarnedStars, getTaskProgress, type Progress, readProgress } from './progress.ts'
import type { Workspace } from './workspace.ts'

/** The parts of the running process that the CLI passes to lower layers. */
export type UserSession = {
  cwd: string
  /** Shows a message to the user, separately from the command's output. */
  notify(message: string): void
  /** Aborts when the user interrupts. */
  signal: AbortSignal
  /** Monotonic time, in milliseconds. */
  now(): number
  /** Wall-clock time, in ISO 8601 format. */
  date(): string
}

export type Learner = { workspace: Workspace; progress: Progress }

/** Returns undefined outside a workspace. */
export function findLearner(session: UserSession): Learner | undefined {
  const workspace = locateWorkspace(session.cwd)
  return workspace && loadLearner(workspace)
}

export function requireLearner(session: UserSession): Learner {
  return loadLearner(requireWorkspace(session))
}

export function requireWorkspace({ cwd }: UserSession): Workspace {
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) throw new UserError('no-workspace', noWorkspaceMessage)
  return workspace
}

function loadLearner(workspace: Workspace): Learner {
  return { workspace, progress: readProgress(workspace) }
}

/** Pairs each task with the learner's progress. Without a learner, every task is new. */
export function buildTrackEntries(tasks: Task[], learner: Learner | undefined) {
  return tasks.map((task) => ({ task, ...summarizeProgress(learner?.progress, task) }))
}

export function summarizeProgress(progress: Progress | undefined, task: Task) {
  const { status, setback, isPartial, challenges, repairs } = getTaskProgress(progress, task)
  return { status, setback, isPartial, challenges, repairs, stars: countEarnedStars(progress, task) }
}

export const noWorkspaceMessage =
  'No workspace found in this folder or its parents. Create one with `npx workbench start`.'
