import { createInterface } from 'node:readline'
import type { InterviewQuestion } from '../../../course/study/interview.ts'
import { pluralize } from '../../../render/format/text.ts'
import { renderAnswer, renderQuestion } from '../../../render/study/study-entries.ts'
import { loadStudyStyle } from '../../printing/study.ts'
import type { CliContext } from '../../process/context.ts'

/** Asks the questions in order, and reveals each answer on Enter. Stops on "q" or end of input. */
export async function runPracticeSession(
  questions: readonly InterviewQuestion[],
  context: CliContext,
): Promise<void> {
  const style = await loadStudyStyle(context)
  const readLine = createLineReader(context)
  const shouldContinue = async () => (await readLine()) !== undefined
  let answered = 0
  for (const [index, question] of questions.entries()) {
    if (questions.length > 1)
      context.print(style.paint('quiet', `Question ${index + 1} of ${questions.length}`))
    context.print(...renderQuestion(question, style))
    context.notify(
      `\n${index === 0 ? 'Answer aloud first. ' : ''}Press Enter for the answer, or q and Enter to quit.`,
    )
    if (!(await shouldContinue())) break
    context.print(...renderAnswer(question, style), '')
    answered++
    if (answered === questions.length) break
    context.notify('Press Enter for the next question, or q and Enter to quit.')
    if (!(await shouldContinue())) break
  }
  if (questions.length > 1)
    context.notify(`Practiced ${answered} of ${pluralize(questions.length, 'question')}.`)
}

/** Returns a function that reads a trimmed, lowercase line from stdin, or undefined on "q" or end of input. */
function createLineReader(context: Pick<CliContext, 'onExit'>): () => Promise<string | undefined> {
  // `terminal: false` stops readline from intercepting Ctrl-C.
  const input = createInterface({ input: process.stdin, terminal: false })
  context.onExit(() => input.close())
  const lines = input[Symbol.asyncIterator]()
  return async () => {
    const { done, value = '' } = await lines.next()
    const line = String(value).trim().toLowerCase()
    if (!done && line !== 'q') return line
    input.close()
    return undefined
  }
}
