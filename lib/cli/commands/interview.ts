import { type InterviewQuestion, loadInterviewQuestions } from '../../course/track/study/interview.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { createRng, type Rng } from '../../simulator/random.ts'
import { renderQuestionWithAnswer } from '../../ui/text/study/question-text.ts'
import type { Invocation } from '../command.ts'
import { filterByTask, printEntries, resolveStudyScope } from '../study.ts'

export async function run(call: Invocation): Promise<number> {
  const { options, context } = call
  const study = resolveStudyScope(call)
  const questions = filterByTask(loadInterviewQuestions(study.root, study.track), study)
  const random = createRng(Date.parse(context.date()), 'interview')
  if (options.practice) {
    if (!context.interactive) throw new UserError('no-terminal', noTerminal)
    const { runPracticeSession } = await import('../practice.ts')
    await runPracticeSession(shuffled(questions, random), context)
    return 0
  }
  const isOne = study.task === undefined && !options.all
  await printEntries(
    isOne ? shuffled(questions, random).slice(0, 1) : questions,
    renderQuestionWithAnswer,
    call,
  )
  return 0
}

function shuffled(questions: InterviewQuestion[], random: Rng): InterviewQuestion[] {
  const rest = [...questions]
  return questions.flatMap(() => rest.splice(Math.floor(random() * rest.length), 1))
}

const noTerminal =
  'Practice waits for keys, so it needs a terminal. Without one, `npx workbench interview` prints a question with its answer.'
