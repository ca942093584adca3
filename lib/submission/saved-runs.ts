// Runs are deterministic, and a trace can take 100 MB, so this saves only what reproduces a run.

import { hash } from 'node:crypto'
import type { z } from 'zod'
import { catchUserError } from '../common/user-error.ts'
import { locateWorkspace } from '../course/workspace/find.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import { getRunKey, saveRun } from '../course/workspace/runs.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import { getResultKey, type Workspace } from '../course/workspace/workspace.ts'
import type { GradeResult } from '../grading/grade/result.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { getKind } from '../runtime/kinds/bundle.ts'
import type { Bundle } from '../runtime/program/bundle.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { SavedFeaturedRun, SavedRun, savedResultSchema } from './saved-run-schemas.ts'
import { keepSavedPasses } from './upgrade-passes.ts'

/** A typical program takes about 10 kB. */
const maxBuildBytes = 200_000

/** Runs are saved in the submission's workspace, or else in the current one. */
export function findWorkspaceForRuns(
  { workspace }: TaskSubmission,
  { cwd }: Pick<UserSession, 'cwd'>,
): Workspace | undefined {
  return workspace ?? locateWorkspace(cwd)
}

/** Saves a report, and the plans of the runs that it references, for replay. */
export function saveRuns(submission: TaskSubmission, result: GradeResult, session: UserSession): void {
  const workspace = findWorkspaceForRuns(submission, session)
  if (workspace === undefined) return
  const { report, featuredRun, failures, bundle } = result
  const plans = new Map(failures.map(({ id, trace }) => [id, trace.plan]))
  if (featuredRun) plans.set(runIdForPlan(report.task, featuredRun.plan), featuredRun.plan)
  const run = featuredRun && bundle && toSavedFeaturedRun(featuredRun, bundle)
  const files = new Map<string, SavedRun | z.infer<typeof savedResultSchema>>()
  for (const [id, plan] of plans) files.set(id, { plan, programHash: report.programHash })
  files.set(getResultKey(report.task), { report, run })
  // A failed save doesn't invalidate the verdict, or keep the other files from being saved.
  const error =
    catchUserError(() => keepSavedPasses(workspace)) ??
    [...files]
      .map(([id, data]) => catchUserError(() => saveRun(workspace, getRunKey(id, submission), data)))
      .find(Boolean)
  if (error) session.notify(error.message)
}

function toSavedFeaturedRun(trace: Trace, bundle: Bundle): SavedFeaturedRun {
  const run = { plan: trace.plan, traceHash: hashTrace(trace), buildHash: hashBuild(bundle) }
  if (bundle.kind === 'go') return run
  // Without its path, a build stays valid if the workspace moves.
  const { file: _file, ...build } = bundle
  return Buffer.byteLength(JSON.stringify(build)) <= maxBuildBytes ? { ...run, build } : run
}

export function hashBuild(bundle: Bundle): string {
  return hash('sha256', getKind(bundle).identifyBuild(bundle))
}

/**
 * The same plan and program can still give another run, if the simulator changes or memory runs out. Payloads are left out
 * because hashing them would delay the verdict.
 */
export function hashTrace({ events, end }: Trace): string {
  // The number of lines that a stuck handler logged depends on the machine's speed.
  const repeatable = end.kind === 'stuck' ? events.filter(({ kind }) => kind !== 'log') : events
  const order = repeatable.map(({ kind, at, cause }) => `${kind} ${at} ${cause}`)
  return hash('sha256', `${order} ${end.kind} ${end.at}`)
}
