import { findPackageRoot } from '../course/track/root.ts'
import type { GradeResult } from '../grading/grade/grade.ts'
import { loadGrader } from '../grading/grade/load-grader.ts'
import { replay } from '../grading/grade/replay.ts'
import { parseRunId } from '../grading/grade/run-id.ts'
import { bundleProgram, hashBundle } from '../runtime/sandbox/bundle.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { Invocation } from './command.ts'
import { openSandbox } from './open-sandbox.ts'
import { resolveTask } from './resolve-task.ts'
import { findWorkspaceForRuns, loadSavedRun } from './saved-runs.ts'
import { resolveSubmission } from './submission.ts'

/** A run that was asked for by its id. */
export type ResolvedRun = {
  id: string
  /** As a grading kept it, if the program is still the one that was graded. */
  savedTrace: Trace | undefined
  /** The same run with the program as it is now. */
  rerun(): Promise<GradeResult>
}

/**
 * Finds the run that a grading kept under an id. Where none is kept, its name says what to run. Says so when the run
 * may not be the one that was graded. Throws a UserError for what is no id.
 */
export async function resolveRun({ args: [id = ''], options, context }: Invocation): Promise<ResolvedRun> {
  const run = parseRunId(id)
  if (run === undefined) throw new UserError('not-a-run', notARun(id))
  const submission = resolveSubmission(resolveTask(run.task, context), options.file, context)
  const { task, file } = submission
  const kept = loadSavedRun(submission, id, context)
  const isSame = kept !== undefined && kept.programHash === hashBundle(await bundleProgram(file))
  if (kept !== undefined && !isSame) context.notify(hasChanged)
  if (kept === undefined && run.shrunk)
    context.notify(
      notKept(id) + (findWorkspaceForRuns(submission, context) === undefined ? toKeep : toKeepAgain),
    )
  return {
    ...{ id, savedTrace: isSame ? kept : undefined },
    async rerun() {
      const grader = await loadGrader(findPackageRoot(), task)
      const job = { task, grader, file, seed: run.seed, sandbox: openSandbox(context), now: context.now }
      const graded = await replay(job, run, kept?.plan)
      context.signal.throwIfAborted()
      return graded
    },
  }
}

const notARun = (id: string) =>
  `"${id}" names no run. The report of a failed grading names one, such as 1.1-ring-of-6-s1001.`
const hasChanged =
  'The program has changed since this run was kept. This is the same run, with the program as it is now.'
const notKept = (id: string) =>
  `No run is kept as ${id}, so it is made smaller anew. If the program has changed since, it may be another run.`
const toKeepAgain = ' Grade the program again to keep its runs.'
const toKeep = ' To keep runs, grade in a workspace; `npx workbench start` makes one.'
