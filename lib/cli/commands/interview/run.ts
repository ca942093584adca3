import { UserError } from '../../../common/user-error.ts'
import { findFeaturedQuestion, loadInterviewQuestions } from '../../../course/study/interview.ts'
import { toShuffled } from '../../../grading/scenarios/sampling.ts'
import { createRng } from '../../../simulator/random.ts'
import { renderQuestionWithAnswer } from '../../../ui/text/course/study-entries.ts'
import { filterByTask, printEntries, resolveStudyScope } from '../../printing/study.ts'
import type { InterviewInvocation } from './command.ts'

export async function run(invocation: InterviewInvocation): Promise<number> {
  const { options, context } = invocation
  const scope = resolveStudyScope(invocation)
  const questions = filterByTask(loadInterviewQuestions(scope.root, scope.track), scope)
  const rng = createRng(Date.parse(context.date()), 'interview')
  if (options.practice) {
    if (!context.interactive)
      throw new UserError(
        'no-terminal',
        '--practice needs a terminal. Omit it to print a question and answer.',
      )
    const { runPracticeSession } = await import('./practice.ts')
    await runPracticeSession(toShuffled(rng, questions), context)
    return 0
  }
  // A debrief quotes the featured question and links here, so that question comes first.
  const featured = scope.task && findFeaturedQuestion(questions, scope.task)
  const ordered = featured ? [featured, ...questions.filter((other) => other !== featured)] : questions
  const selected = scope.task || options.all ? ordered : toShuffled(rng, questions).slice(0, 1)
  await printEntries(selected, renderQuestionWithAnswer, invocation)
  return 0
}
