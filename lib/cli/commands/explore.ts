import type { ProgramExploration } from '../../grading/grade/explore-program.ts'
import { runIdForPlan } from '../../grading/grade/run-id.ts'
import { formatSearchProgress, renderExploration } from '../../ui/text/exploration-text.ts'
import type { Invocation } from '../command.ts'
import { exploreSubmission, loadExplorableGrader } from '../explore-submission.ts'
import { openSandbox } from '../open-sandbox.ts'
import { printReport } from '../print-report.ts'
import { resolveTask } from '../resolve-task.ts'
import { createStatusLine } from '../status-line.ts'
import { resolveSubmission, type TaskSubmission } from '../submission.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const task = resolveTask(name, context)
  // Before asking for a file that would be of no use.
  await loadExplorableGrader(task)
  const submission = resolveSubmission(task, options.file, context)
  const showStatus = createStatusLine(context)
  const found = await exploreSubmission(openSandbox(context), submission, context, options, (searching) =>
    showStatus(formatSearchProgress(searching)),
  ).finally(() => showStatus(''))
  const { exploration, gradeResult } = found
  if (options.json) context.print(JSON.stringify(resultOf(submission, found), null, 2))
  else {
    if (exploration)
      context.print(
        ...renderExploration(task.number, exploration, context.style),
        ...(gradeResult ? [''] : []),
      )
    if (gradeResult) await printReport(gradeResult.report, gradeResult.featuredRun, options.file, context)
  }
  return gradeResult !== undefined || exploration?.end.kind === 'broken' ? 1 : 0
}

/** What `--json` prints. `found` is null where nothing was. */
function resultOf(
  { task: { number }, file }: TaskSubmission,
  { exploration, gradeResult }: ProgramExploration,
) {
  const { finished = [], end, model } = exploration ?? {}
  const result = {
    version: 1,
    task: number,
    file,
    model,
    finished,
    end: end?.kind ?? 'build-error',
    report: gradeResult?.report,
  }
  if (end?.kind !== 'breaks')
    return { ...result, found: null, ...(end?.kind === 'broken' && { problem: end.how }) }
  const { plan } = end.evaluation.run.trace
  return {
    ...result,
    found: { ...end.size, steps: end.steps, replay: runIdForPlan(number, plan), schedule: plan },
  }
}
