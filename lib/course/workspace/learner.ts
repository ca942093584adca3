import { existsSync } from 'node:fs'
import { getLanguage, type Language } from '../../common/language.ts'
import { ignoreUserError, UserError } from '../../common/user-error.ts'
import type { Task } from '../track/task.ts'
import { findProgramFile, hasBothLanguages, nameProgram, readEditTime } from './current-program.ts'
import { locateWorkspace } from './find.ts'
import {
  countEarnedStars,
  getTaskProgress,
  type Progress,
  readProgress,
  type Setback,
  type TaskProgress,
  toSetback,
} from './progress.ts'
import { getRunKey, readRun, readRunTime } from './runs.ts'
import { getResultKey, type Workspace } from './workspace.ts'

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
  const standing: Standing = learner ? findStanding(learner, task) : { status: recorded.status }
  const { isPartial, challenges } = recorded
  return { ...standing, isPartial, challenges, stars: countEarnedStars(learner?.progress, task) }
}

/** `language` is that of the program that passed or had the setback, if the workspace has both. */
type Standing = Pick<TaskProgress, 'status'> & { setback?: Setback | undefined; language?: Language }

/**
 * A task shows the setback of the program that the learner is working on, but another program's pass outranks it. The
 * journal records neither a reset nor a save that fails. So a failure is dropped while the file is a stub, and an
 * unfinished task shows its saved result. Other tasks' files aren't read, to keep `list` fast.
 */
function findStanding(learner: Learner, task: Task): Standing {
  const { workspace } = learner
  const { status, programs, lastCommand: command } = getTaskProgress(learner.progress, task)
  const file = findProgramFile(workspace, task)
  const program = command ?? nameProgram(workspace, task, file)
  const own = programs.get(program)
  const setback = status === 'passed' && !own?.hasPassed ? undefined : own?.setback
  const reconcile = (): Standing | undefined => {
    const isStarted = () => readEditTime(file, task) !== undefined
    if (setback && command === undefined && existsSync(file) && !isStarted())
      return { status: status === 'passed' ? 'passed' : 'new' }
    const key = getRunKey(getResultKey(task.number), { task, file, workspace })
    if (status !== 'passed' && readRunTime(workspace, key) !== undefined && isStarted())
      return { status: 'started', setback: readSavedSetback(workspace, key) ?? setback }
    return undefined
  }
  // One unreadable file must not block the other tasks.
  const standing = ignoreUserError(reconcile) ?? { status, setback }
  const shown =
    standing.setback || own?.hasPassed
      ? { program, ...own }
      : [...programs.values()].findLast((it) => it.hasPassed)
  if (shown === undefined || shown.isCommand || !hasBothLanguages(workspace)) return standing
  return { ...standing, language: getLanguage(shown.program ?? '') }
}

/** Skips the result's schema, because zod is slow to load. */
function readSavedSetback(workspace: Workspace, key: string): Setback | undefined {
  type Result = { report?: { verdict: string; isStub?: boolean } } | undefined
  const report = (readRun(workspace, key) as Result)?.report
  return report && !report.isStub ? toSetback(report.verdict) : undefined
}

export const noWorkspaceMessage =
  'No workspace found in this folder or its parents. Create one with `npx workbench start`.'
