import { UserError } from '../../common/user-error.ts'
import { resolveTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { resolveSubmission } from '../../course/workspace/submission.ts'
import { replay } from '../../grading/grade/replay.ts'
import type { GradeResult } from '../../grading/grade/result.ts'
import type { GradeEvent } from '../../report/grade-event.ts'
import { parseRunId } from '../../report/run-id.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { bundleProgram, hasChangedSince } from '../../runtime/kinds/bundle.ts'
import { loadSavedRun } from '../../submission/load-runs.ts'
import { findWorkspaceForRuns } from '../../submission/saved-runs.ts'
import type { Invocation } from '../options/definition.ts'
import { withStatus } from '../printing/with-status.ts'
import { openSandbox } from './open-sandbox.ts'

export type ResolvedRun = {
  id: string
  /** The program's absolute path. */
  file: string
  /** Repeats the run with the current program. */
  rerun(): Promise<GradeResult>
}

/** Loads a saved run, or rebuilds it from its ID. Warns if the result may differ from the graded run. */
export async function resolveRun({
  args: [id = ''],
  options,
  context,
}: Invocation<{ file?: string; star?: string }>): Promise<ResolvedRun> {
  const run = parseRunId(id)
  if (run === undefined)
    throw new UserError(
      'not-a-run',
      `"${id}" isn't a run ID. Copy one from a report, such as 1.1-ring-of-6-s1001, or specify a task or a .plan.json file.`,
    )
  const submission = resolveSubmission(resolveTask(run.task, context), options.file, context)
  const { task, file } = submission
  const saved = loadSavedRun(submission, id, context)
  if (saved !== undefined && hasChangedSince(saved.programHash, await bundleProgram(file)))
    context.notify('The program has changed since this run was saved. Rerunning it with the current version.')
  // No grading saves a star's shrunk run, so the advice wouldn't help.
  if (saved === undefined && run.shrunk && options.star === undefined) {
    const advice = findWorkspaceForRuns(submission, context)
      ? 'Grade the program again to save its runs. If the run is from another program, add --file.'
      : 'To save runs, create a workspace with `npx workbench start`.'
    context.notify(
      `${id} isn't saved, so it will be shrunk again. The result may differ if the program has changed. ${advice}`,
    )
  }
  return {
    id,
    file,
    async rerun() {
      const grader = await loadGrader(findPackageRoot(), task)
      const job = { task, grader, file, seed: run.seed, sandbox: openSandbox(context), now: context.now }
      const result = await withStatus(
        context,
        { activity: 'replaying', status: `Running ${id}` },
        (showStatus) => {
          const onEvent = ({ kind }: GradeEvent): void => {
            if (kind === 'shrinking') showStatus(`Shrinking ${id}`)
          }
          return replay({ ...job, star: options.star, onEvent }, run, saved?.plan)
        },
      )
      context.signal.throwIfAborted()
      return result
    },
  }
}
