import type { FollowUp, InterviewQuestion } from '../../course/study/interview.ts'
import type { QuestionStatus } from '../../course/study/practice-order.ts'
import {
  advanceSitting,
  getQuestion,
  getTicks,
  listMissed,
  listUnticked,
  type Revisit,
  type Sitting,
  wasMissedLastTime,
} from '../../course/study/sitting.ts'
import { joinParagraphs, pluralize, wrap, wrapIndented } from '../format/text.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderLinks,
  renderSection,
  type StudyRenderOptions,
} from './study-entries.ts'

/** Leaves out the concepts, which often name the answer. */
export function renderQuestion(
  { number, question, tasks }: InterviewQuestion,
  style: StudyRenderOptions,
  status: QuestionStatus = 'unrated',
): string[] {
  return renderEntryHeader(
    `${number}. ${question}`,
    [formatTaskNumbers(tasks), status === 'unrated' ? '' : status],
    style,
  )
}

export function renderQuestionRow(
  { number, question }: InterviewQuestion,
  { width }: StudyRenderOptions,
  status: QuestionStatus,
): string[] {
  return wrapIndented(
    `${number}. `.padStart(4),
    status === 'unrated' ? question : `${question} (${status})`,
    width,
  )
}

export function renderQuestionWithAnswers(question: InterviewQuestion, style: StudyRenderOptions): string[] {
  const { keyPoints, followUps } = question
  return joinParagraphs([
    renderQuestion(question, style),
    renderPoints('Key points', keyPoints, style),
    renderFullAnswer(question, style),
    ...followUps.flatMap((followUp) => [
      renderFollowUp(question, followUp, style),
      renderSection('Answer', followUp.answer, style),
    ]),
  ])
}

function renderPoints(title: string, points: readonly string[], style: StudyRenderOptions): string[] {
  return [
    style.paint('strong', title),
    ...points.flatMap((point) => wrapIndented(`  ${style.symbols.bullet} `, point, style.width)),
  ]
}

function renderFullAnswer(
  { answer, weakAnswerMisses, inWorkbench, concepts, sources }: InterviewQuestion,
  style: StudyRenderOptions,
): string[] {
  return joinParagraphs([
    renderSection('Model answer', answer, style),
    renderSection('What a weak answer misses', weakAnswerMisses, style),
    ...(inWorkbench ? [renderSection('In the workbench', inWorkbench, style)] : []),
    renderSection('Concepts', concepts.join(', '), style),
    [style.paint('strong', 'Sources'), ...renderLinks(sources, style)],
  ])
}

export function renderFollowUp(
  { followUps }: InterviewQuestion,
  followUp: FollowUp,
  style: StudyRenderOptions,
): string[] {
  const position = followUps.length === 1 ? '' : ` ${followUps.indexOf(followUp) + 1} of ${followUps.length}`
  return renderSection(`Follow-up${position}`, followUp.question, style)
}

/** What the current stage adds to the ones before it. `selected` is the key point with the cursor, if there is one. */
export function renderSittingStage(sitting: Sitting, style: StudyRenderOptions, selected?: number): string[] {
  const { stage } = sitting
  const question = getQuestion(sitting)
  switch (stage.kind) {
    case 'question':
      return renderQuestion(question, style)
    case 'key-points':
      return [
        ...wrap('Which points did you make? Make them all to mark this question as known.', style.width).map(
          (line) => style.paint('strong', line),
        ),
        ...renderChecklist(sitting, style, selected),
      ]
    case 'model-answer':
      return joinParagraphs([
        renderPoints('You missed', listUnticked(sitting), style),
        renderSection('Model answer', question.answer, style),
      ])
    case 'full-answer':
      return renderFullAnswer(question, style)
    case 'follow-up':
      return renderFollowUp(question, stage.followUp, style)
    case 'follow-up-answer':
      return renderSection('Answer', stage.followUp.answer, style)
    case 'summary':
      return wrap(describeRatings(sitting), style.width)
  }
}

export function describeRatings(sitting: Sitting): string {
  const rated = sitting.results.size
  const missed = listMissed(sitting).length
  if (rated === 0) return "You didn't rate any questions."
  return `You rated ${pluralize(rated, 'question')}: ${rated - missed} known, ${missed} missed.`
}

function renderChecklist(
  sitting: Sitting,
  { width, paint, symbols }: StudyRenderOptions,
  selected: number | undefined,
): string[] {
  // Screen readers have no glyph for a pass or a cursor.
  const tick = paint('good', symbols.passed || 'made')
  return getQuestion(sitting).keyPoints.flatMap((point, index) => {
    const cursor = index === selected ? symbols.pointer || 'selected:' : ' '
    const box = `${cursor} ${index + 1} [${getTicks(sitting).includes(index) ? tick : ' '}] `
    // The reminder waits for this stage, because any earlier it would give away part of the answer.
    const reminder = wasMissedLastTime(sitting, point) ? `${paint('warn', 'Missed last time:')} ` : ''
    return wrapIndented(box, reminder + point, width)
  })
}

const stageNames = {
  question: 'next question',
  'key-points': 'key points',
  'model-answer': 'model answer',
  'full-answer': 'full answer',
  'follow-up': 'follow-up',
  'follow-up-answer': 'answer',
  summary: 'finish',
}

/** Where Enter leads. */
export function nameNextStage(sitting: Sitting): string {
  return stageNames[advanceSitting(sitting, { kind: 'continue' }).sitting.stage.kind]
}

export const nameNextSitting = ({ questions }: Sitting) => pluralize(questions.length, 'more question')

export function nameRevisit({ task, spec }: Revisit): string {
  return spec ? `Challenge in ${task.number}: ${spec.title}` : `Task ${task.number}: ${task.title}`
}
