import { existsSync } from 'node:fs'
import { ignoreUserError, UserError } from '../../common/user-error.ts'
import type { Task } from '../track/task.ts'
import { locateWorkspace } from './find.ts'
import { isTaskStarted } from './is-task-started.ts'
import {
  countEarnedStars,
  getTaskProgress,
  type Progress,
  readProgress,
  type TaskProgress,
  toSetback,
} from './progress.ts'
import { readRun } from './runs.ts'
import { getResultKey, lastResultPath, taskFilePath, type Workspace } from './workspace.ts'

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

export function loadLearner(workspace: Workspace): Learner {
  return { workspace, progress: readProgress(workspace) }
}

/** Pairs each task with the learner's progress. Without a learner, every task is new. */
export function buildTrackEntries(tasks: Task[], learner: Learner | undefined) {
  return tasks.map((task) => ({ task, ...summarizeProgress(learner, task) }))
}

export function summarizeProgress(learner: Learner | undefined, task: Task) {
  const recorded = getTaskProgress(learner?.progress, task)
  // One unreadable file must not block the other tasks.
  const reconciled = learner && ignoreUserError(() => reconcileWithFile(recorded, learner.workspace, task))
  const { status, setback } = reconciled ?? recorded
  const { isPartial, challenges } = recorded
  return { status, setback, isPartial, challenges, stars: countEarnedStars(learner?.progress, task) }
}

/**
 * The journal records neither a reset nor a save that fails. So a failure is dropped while the file is a stub, and an
 * unfinished task shows its saved result. Other tasks' files aren't read, to keep `list` fast.
 */
function reconcileWithFile(recorded: TaskProgress, workspace: Workspace, task: Task): TaskProgress {
  const { status, setback, failedWith } = recorded
  const hasFileFailed = setback !== undefined && failedWith === undefined
  const mayHaveFailedSave = status !== 'passed' && existsSync(lastResultPath(workspace, task))
  if (hasFileFailed && existsSync(taskFilePath(workspace, task)) && !isTaskStarted(workspace, task))
    return { ...recorded, status: status === 'passed' ? 'passed' : 'new', setback: undefined }
  if (mayHaveFailedSave && isTaskStarted(workspace, task))
    return { ...recorded, status: 'started', setback: readSavedSetback(workspace, task) ?? setback }
  return recorded
}

/** Skips the result's schema, because zod is slow to load. */
function readSavedSetback(workspace: Workspace, task: Task) {
  type Result = { report?: { verdict: string; isStub?: boolean } } | undefined
  const report = (readRun(workspace, getResultKey(task.number)) as Result)?.report
  return report && !report.isStub ? toSetback(report.verdict) : undefined
}

export const noWorkspaceMessage =
  'No workspace found in this folder or its parents. Create one with `npx workbench start`.'
