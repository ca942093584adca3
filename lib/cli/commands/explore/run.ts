import { resolveTask } from '../../../course/track/resolve-task.ts'
import { resolveSubmission, type TaskSubmission } from '../../../course/workspace/submission.ts'
import type { ProgramExploration } from '../../../grading/grade/explore-program.ts'
import { formatSearchProgress, renderExploration } from '../../../render/print/exploration-text.ts'
import { runIdForPlan } from '../../../report/run-id.ts'
import { exploreSubmission, loadExplorableGrader } from '../../../submission/explore-submission.ts'
import { printReport } from '../../printing/print-report.ts'
import { createStatusLine } from '../../printing/status-line.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { ExploreInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: ExploreInvocation): Promise<number> {
  const task = resolveTask(name, context)
  // Report an unsupported task before complaining about a missing file.
  await loadExplorableGrader(task)
  const submission = resolveSubmission(task, options.file, context)
  const showStatus = createStatusLine(context)
  const result = await exploreSubmission(openSandbox(context), submission, context, options, (progress) =>
    showStatus(formatSearchProgress(progress)),
  ).finally(() => showStatus(''))
  const { exploration, gradeResult } = result
  if (options.json) context.printJson(toJson(submission, result))
  else {
    if (exploration)
      context.print(
        ...renderExploration(task.number, exploration, context.style, {
          isExplained: gradeResult?.report.explanation !== undefined,
        }),
        ...(gradeResult ? [''] : []),
      )
    if (gradeResult)
      await printReport(gradeResult.report, gradeResult.featuredRun, { ...options, verbose: true }, context)
  }
  if (exploration?.end.kind === 'inconclusive' || gradeResult?.report.isUnsupported) return 3
  return gradeResult !== undefined || exploration?.end.kind === 'error' ? 1 : 0
}

/** `found` is the counterexample, or null if there is none. */
function toJson(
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
  if (end?.kind === 'inconclusive') return { ...result, found: null, detail: end.explanation }
  if (end?.kind !== 'counterexample')
    return { ...result, found: null, ...(end?.kind === 'error' && { detail: end.detail }) }
  const { plan } = end.evaluation.run.trace
  return {
    ...result,
    found: { ...end.size, steps: end.steps, replay: runIdForPlan(number, plan), schedule: plan },
  }
}
