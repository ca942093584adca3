// Reads what saved-runs.ts writes, and treats an invalid file as missing. It's a separate module so that grading doesn't
// wait for zod to load.

import { existsSync } from 'node:fs'
import { relative, sep } from 'node:path'
import type { z } from 'zod'
import { ignoreUserError } from '../common/user-error.ts'
import type { Task } from '../course/track/task.ts'
import { findProgramFile, findTaskFileLanguage } from '../course/workspace/current-program.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import { resolveLinks } from '../course/workspace/paths.ts'
import { getRunKey, listRunIds, readRun, readRunTime } from '../course/workspace/runs.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import { defaultWorkspaceName, getResultKey, type Workspace } from '../course/workspace/workspace.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { runBundle } from '../rules/grader/run-plans.ts'
import { bundleProgram, hashBundle } from '../runtime/kinds/bundle.ts'
import type { Bundle } from '../runtime/program/bundle.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import { findResultLanguage } from './grade-submission.ts'
import { type SavedRun, savedResultSchema, savedRunSchema } from './saved-run-schemas.ts'
import { findWorkspaceForRuns, hashBuild, hashTrace } from './saved-runs.ts'

/** `run` is undefined if the program didn't build. */
export type SavedResult = z.infer<typeof savedResultSchema>

export function loadSavedRun(
  submission: TaskSubmission,
  id: string,
  session: UserSession,
): SavedRun | undefined {
  const workspace = findWorkspaceForRuns(submission, session)
  if (workspace === undefined) return undefined
  // A run that failed with the current program can also be replayed with another file, such as a fixed copy.
  const { task } = submission
  const run = [submission, { task, workspace, file: findProgramFile(workspace, task) }]
    .map((program) => loadOwn(savedRunSchema, id, program, workspace))
    .find((saved) => saved !== undefined)
  return run && runIdForPlan(task.number, run.plan) === id ? run : undefined
}

/** Loads the latest report of the task's current program, or of another one. */
export function loadLastResult(
  task: Task,
  workspace: Workspace,
  program: TaskSubmission = { task, workspace, file: findProgramFile(workspace, task) },
): SavedResult | undefined {
  const saved = loadOwn(savedResultSchema, getResultKey(task.number), program, workspace)
  if (saved?.report.task !== task.number) return undefined
  // The saved path is stale if the workspace has moved.
  const language = findResultLanguage(program)
  return { ...saved, report: { ...saved.report, file: program.file, ...(language && { language }) } }
}

/** The latest result of `other`, and then that of the current program, of which it may be a fixed copy. */
function listLastResults(task: Task, workspace: Workspace, other: TaskSubmission | undefined): SavedResult[] {
  const own = other && loadLastResult(task, workspace, other)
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
    const program = { task, workspace, file: findProgramFile(workspace, task) }
    const at = readRunTime(workspace, getRunKey(getResultKey(task.number), program))
    return at === undefined ? [] : [{ task, at }]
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
  if (current !== undefined || findTaskFileLanguage(workspace, submission.task, submission.file))
    return current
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
