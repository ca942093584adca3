import type { KnownMistake } from '../../../grading/grader/known-mistakes.ts'
import type { Report } from '../../../grading/report/report.ts'
import { defaultSeed, gradeSubmission } from '../../../grading/submission/grade-submission.ts'
import { saveRuns } from '../../../grading/submission/saved-runs.ts'
import { HarnessFailure } from '../../../simulator/protocol/harness-failure.ts'
import { showProgress } from '../../printing/grading-progress.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { Invocation } from '../definition.ts'

/** Grades a mistake's example program. Throws a HarnessFailure if the grader doesn't diagnose the mistake. */
export async function gradeMistake(
  { task, slug, program }: KnownMistake,
  { options, context }: Invocation,
): Promise<Report> {
  const { seed = defaultSeed } = options
  const submission = { task, file: program }
  const onEvent = await showProgress(context, { silent: options.json === true })
  const result = await gradeSubmission(openSandbox(context), submission, context, { seed, onEvent })
  context.signal.throwIfAborted()
  const { report } = result
  if (!report.mistakes.some((diagnosis) => diagnosis.slug === slug)) {
    throw new HarnessFailure(`The grader for task ${task.number} didn't diagnose ${slug} with seed ${seed}.`)
  }
  saveRuns(submission, result, context)
  return report
}
