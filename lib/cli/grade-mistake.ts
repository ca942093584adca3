import type { KnownMistake } from '../grading/grade/known-mistakes.ts'
import type { Report } from '../grading/grade/report.ts'
import { HarnessFailure } from '../simulator/protocol/harness-failure.ts'
import type { Invocation } from './command.ts'
import { defaultSeed, gradeSubmission } from './grading.ts'
import { showProgress } from './grading-progress.ts'
import { openSandbox } from './open-sandbox.ts'
import { saveRuns } from './saved-runs.ts'

/** Grades the program that makes a mistake, as a learner's would be. That it is not named would be our mistake. */
export async function gradeMistake(
  { task, slug, program }: KnownMistake,
  { options, context }: Invocation,
): Promise<Report> {
  const { seed = defaultSeed } = options
  const submission = { task, file: program }
  const onEvent = showProgress(context, { silent: options.json === true })
  const graded = await gradeSubmission(openSandbox(context), submission, context, { seed, onEvent })
  context.signal.throwIfAborted()
  const { report } = graded
  if (!report.mistakes.some((named) => named.slug === slug)) {
    throw new HarnessFailure(notNamed(task.number, slug, seed))
  }
  saveRuns(submission, graded, context)
  return report
}

const notNamed = (task: string, slug: string, seed: number) =>
  `The program that makes the mistake ${slug} of task ${task} was graded with seed ${seed}, and the grader did not name it.`
