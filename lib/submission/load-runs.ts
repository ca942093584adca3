// Reads what saved-runs.ts writes, and treats an invalid file as missing. It's a separate module so that grading doesn't
// wait for zod to load.

import { existsSync, statSync } from 'node:fs'
import { relative, sep } from 'node:path'
import type { z } from 'zod'
import { ignoreUserError } from '../common/user-error.ts'
import type { Task } from '../course/track/task.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import { resolveLinks } from '../course/workspace/paths.ts'
import { listRunIds, readRun } from '../course/workspace/runs.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import {
  defaultWorkspaceName,
  getResultKey,
  lastResultPath,
  taskFilePath,
  type Workspace,
} from '../course/workspace/workspace.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { runBundle } from '../rules/grader/run-plans.ts'
import { bundleProgram, hashBundle } from '../runtime/build/bundle.ts'
import type { Bundle } from '../runtime/program/source-location.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import { type SavedRun, savedResultSchema, savedRunSchema } from './saved-run-schemas.ts'
import { findWorkspaceForRuns, getRunKey, hashBuild, hashTrace } from './saved-runs.ts'

/** `run` is undefined if the program didn't build. */
export type SavedResult = z.infer<typeof savedResultSchema>

export function loadSavedRun(
  submission: TaskSubmission,
  id: string,
  session: UserSession,
): SavedRun | undefined {
  const workspace = findWorkspaceForRuns(submission, session)
  if (workspace === undefined) return undefined
  // A run that failed with the workspace file can also be replayed with another file, such as a fixed copy.
  const run =
    loadOwn(savedRunSchema, id, submission, workspace) ?? validate(savedRunSchema, readRun(workspace, id))
  return run && runIdForPlan(submission.task.number, run.plan) === id ? run : undefined
}

/** Loads the task's latest report. */
export function loadLastResult(task: Task, workspace: Workspace): SavedResult | undefined {
  const saved = validate(savedResultSchema, readRun(workspace, getResultKey(task.number)))
  if (saved?.report.task !== task.number) return undefined
  // The saved path is stale if the workspace has moved.
  return { ...saved, report: { ...saved.report, file: taskFilePath(workspace, task) } }
}

/** The latest result of `other`, and then that of the workspace file, of which it may be a fixed copy. */
function listLastResults(task: Task, workspace: Workspace, other: TaskSubmission | undefined): SavedResult[] {
  const own = other && loadOwn(savedResultSchema, getResultKey(task.number), other, workspace)
  return [own, loadLastResult(task, workspace)].filter((result) => result !== undefined)
}

/** The ID of the run that the task's latest grading failed on, if there is one. */
export function findLastFailure(
  task: Task,
  workspace: Workspace,
  other?: TaskSubmission,
): string | undefined {
  const run = listLastResults(task, workspace, other).find(hasFailed)?.run
  return run && runIdForPlan(task.number, run.plan)
}

/** The ID of the run in which the task's latest grading missed this star, if it did. */
export function findLastStarMiss(
  task: Task,
  workspace: Workspace,
  star: string,
  other?: TaskSubmission,
): string | undefined {
  return listLastResults(task, workspace, other)
    .flatMap(({ report }) => report.checks)
    .find(({ id, replay }) => id === star && replay)?.replay
}

/** The task's latest result, if it has a failing run, and `file` is the graded file and hasn't changed since. */
export async function findCurrentFailure(
  task: Task,
  file: string,
  workspace: Workspace,
): Promise<SavedResult | undefined> {
  const result = ignoreUserError(() => loadLastResult(task, workspace))
  if (
    result?.run === undefined ||
    !hasFailed(result) ||
    resolveLinks(file) !== resolveLinks(result.report.file)
  )
    return undefined
  return (await isCurrentResult(result)) ? result : undefined
}

const hasFailed = ({ report: { verdict } }: SavedResult) => verdict !== 'passed' && verdict !== 'inconclusive'

/** Repeats the run that a saved report displays. The report refers to events by ID, so no other run will do. */
export async function reproduceRun(
  sandbox: ProgramRunner,
  { report: { file }, run }: SavedResult,
): Promise<{ featuredRun: Trace; bundle: Bundle } | undefined> {
  if (run === undefined) return undefined
  const bundle = run.build ? { ...run.build, file } : await tryBundle(file)
  if (bundle === undefined || hashBuild(bundle) !== run.buildHash) return undefined
  const [featuredRun] = (await runBundle(sandbox, bundle, [run.plan])) as [Trace]
  return hashTrace(featuredRun) === run.traceHash ? { featuredRun, bundle } : undefined
}

/** Whether the program is unchanged since it was graded. With a run, even a comment counts, because it moves the lines. */
export async function isCurrentResult({ report, run }: SavedResult): Promise<boolean> {
  const bundled = await bundleProgram(report.file)
  return run && bundled.kind === 'built'
    ? hashBuild(bundled.bundle) === run.buildHash
    : hashBundle(bundled) === report.programHash
}

async function tryBundle(file: string): Promise<Bundle | undefined> {
  const bundled = await bundleProgram(file)
  return bundled.kind === 'built' ? bundled.bundle : undefined
}

export function findLastGradedTask(tasks: Task[], workspace: Workspace): Task | undefined {
  const graded = tasks.flatMap((task) => {
    const stats = statSync(lastResultPath(workspace, task), { throwIfNoEntry: false })
    return stats === undefined ? [] : [{ task, at: stats.mtimeMs }]
  })
  return graded.sort((a, b) => b.at - a.at)[0]?.task
}

/** Loads what was saved for this program, even if its path has changed since. */
function loadOwn<Data>(
  schema: z.ZodType<Data>,
  id: string,
  submission: TaskSubmission,
  workspace: Workspace,
): Data | undefined {
  const load = (key: string) => validate(schema, readRun(workspace, key))
  const current = load(getRunKey(id, submission))
  if (current !== undefined || submission.workspace !== undefined) return current
  return listPathSuffixes(submission, workspace)
    .map((suffix) => load(id + suffix))
    .find((data) => data !== undefined)
}

/**
 * A run's key ends with a hash of the program's path, which changes if the workspace moves. The result that was saved
 * with the run names that path, so this lists the hashes of the paths that meant this program.
 */
function listPathSuffixes({ task, file }: TaskSubmission, workspace: Workspace): string[] {
  const real = resolveLinks(file)
  const ending = ['', defaultWorkspaceName, relative(resolveLinks(workspace.folder), real)].join(sep)
  const resultKey = getResultKey(task.number)
  return listRunIds(workspace)
    .filter((key) => key.startsWith(`${resultKey}.`))
    .filter((key) => {
      const path = ignoreUserError(() => validate(savedResultSchema, readRun(workspace, key)))?.report.file
      // A move leaves a link behind, but `git clean` deletes it.
      return path !== undefined && (existsSync(path) ? resolveLinks(path) === real : path.endsWith(ending))
    })
    .map((key) => key.slice(resultKey.length))
}

/** Returns the input, because zod's copy reorders keys and drops unknown ones. */
function validate<Data>(schema: z.ZodType<Data>, input: unknown): Data | undefined {
  return schema.safeParse(input).success ? (input as Data) : undefined
}
