import { UserError } from '../../../common/user-error.ts'
import {
  findFeaturedQuestion,
  type InterviewQuestion,
  loadInterviewQuestions,
} from '../../../course/study/interview.ts'
import {
  emptyHistory,
  getQuestionStatus,
  orderForPractice,
  type Rating,
} from '../../../course/study/practice-order.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { appendEntry } from '../../../course/workspace/journal.ts'
import { readPracticeHistory } from '../../../course/workspace/progress.ts'
import { renderQuestionRow, renderQuestionWithAnswers } from '../../../render/study/interview-text.ts'
import { renderByPart } from '../../../render/study/study-entries.ts'
import { toShuffled } from '../../../rules/scenarios/sampling.ts'
import { createRng } from '../../../simulator/random.ts'
import {
  filterByTask,
  loadStudyStyle,
  printEntries,
  resolveStudyScope,
  type StudyScope,
  taskNumberPattern,
} from '../../printing/study.ts'
import type { CliContext } from '../../process/context.ts'
import type { InterviewInvocation } from './command.ts'

export async function run(invocation: InterviewInvocation): Promise<number> {
  const { options, context } = invocation
  const scope = resolveStudyScope(invocation, taskNumberPattern)
  const all = loadInterviewQuestions(scope.root, scope.track)
  const selected = selectQuestions(all, scope, invocation)
  if (options.practice && !context.interactive)
    throw new UserError('no-terminal', '--practice needs a terminal. Omit it to list the questions.')

  const workspace = locateWorkspace(context.cwd)
  const readHistory = () => (workspace ? readPracticeHistory(workspace) : emptyHistory)
  if (options.json || options.answer) {
    await printEntries(selected, renderQuestionWithAnswers, invocation)
  } else if (context.interactive && !options.all) {
    const { runSittings } = await import('./practice.ts')
    const history = options.practice ? readHistory() : emptyHistory
    const questions = options.practice ? orderForPractice(selected, history) : selected
    const save = (rating: Rating) =>
      workspace && appendEntry(workspace, { kind: 'rating', ...rating, at: context.date() })
    if (options.practice && !workspace)
      context.notify(
        "There's no workspace here, so your ratings won't be saved.\nTo create one, run `npx workbench start`.\n",
      )
    await runSittings(questions, { track: scope.track, history, onRating: options.practice && save }, context)
  } else {
    const history = readHistory()
    const style = await loadStudyStyle(context)
    const renderRows = (questions: InterviewQuestion[]) =>
      questions.flatMap((question) =>
        renderQuestionRow(question, style, getQuestionStatus(question, history)),
      )
    context.print(
      ...(selected.length === all.length
        ? renderByPart(all, scope.track, style, renderRows)
        : renderRows(selected)),
    )
    // There's no prompt, so the learner asks for an answer by the question's number.
    const [first] = selected
    if (first)
      context.notify(`\nAnswer to question ${first.number}: npx workbench interview ${first.number} --answer`)
  }
  return 0
}

function selectQuestions(
  all: InterviewQuestion[],
  scope: StudyScope,
  { options, context }: InterviewInvocation,
): InterviewQuestion[] {
  const [number] = scope.words
  const [task] = scope.tasks ?? []
  if (number !== undefined) {
    if (options.all || task)
      throw new UserError('number-and-filter', "A question number can't be combined with --task or --all.")
    return [requireQuestion(all, number)]
  }
  const questions = filterByTask(all, scope)
  const isListing = !context.interactive && !options.json && !options.answer
  if (!task)
    return isListing || options.all || options.practice ? questions : drawQuestion(questions, scope, context)
  // A debrief quotes the featured question and links here, so that question comes first.
  const featured = findFeaturedQuestion(questions, task)
  return featured ? [featured, ...questions.filter((other) => other !== featured)] : questions
}

/** One random question. Those about an optional task wait until the learner has passed it. */
function drawQuestion(
  questions: InterviewQuestion[],
  { track }: StudyScope,
  context: CliContext,
): InterviewQuestion[] {
  const workspace = locateWorkspace(context.cwd)
  const { passedTasks } = workspace ? readPracticeHistory(workspace) : emptyHistory
  const eligible = questions.filter(
    ({ tasks: [closest = ''] }) =>
      passedTasks.has(closest) || !track.optional.some(({ number }) => number === closest),
  )
  return toShuffled(createRng(Date.parse(context.date()), 'interview'), eligible).slice(0, 1)
}

function requireQuestion(all: InterviewQuestion[], number: string): InterviewQuestion {
  const question = /^\d+$/.test(number) ? all[Number(number) - 1] : undefined
  if (question) return question
  throw new UserError(
    'unknown-question',
    `There is no question "${number}". Choose a number from 1 to ${all.length}, or a task such as 2.1.`,
  )
}
