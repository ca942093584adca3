import type { InterviewQuestion } from '../course/track/study/interview.ts'
import { renderAnswer, renderQuestion } from '../ui/text/study/question-text.ts'
import type { CliContext } from './context.ts'
import { createLineReader } from './line-reader.ts'
import { loadStudyStyle } from './study.ts'

/** Asks one question after the other; each answer comes when Enter is pressed. Ends with q, or at the end of input. */
export async function runPracticeSession(
  questions: readonly InterviewQuestion[],
  context: CliContext,
): Promise<void> {
  const pen = await loadStudyStyle(context)
  const nextLine = createLineReader(context)
  const goesOn = async () => (await nextLine()) !== undefined
  let answered = 0
  for (const [index, question] of questions.entries()) {
    context.print(
      pen.paint('quiet', `Question ${index + 1} of ${questions.length}`),
      ...renderQuestion(question, pen),
    )
    context.notify(index === 0 ? `\n${howToBegin}` : `\n${forTheAnswer}`)
    if (!(await goesOn())) break
    context.print(...renderAnswer(question, pen), '')
    answered++
    if (answered === questions.length) break
    context.notify(forTheNext)
    if (!(await goesOn())) break
  }
  context.notify(summary(answered, questions.length))
}

const howToBegin = 'Say it aloud, or write it here. Enter shows our answer; q and Enter ends this.'
const forTheAnswer = 'Enter shows our answer; q ends this.'
const forTheNext = 'Enter for the next question; q ends this.'
const summary = (answered: number, all: number) =>
  `${answered} of ${all} ${all === 1 ? 'question' : 'questions'} practised.`
