import type { InterviewQuestion } from '../../../course/track/study/interview.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderLinks,
  renderSection,
  type StudyRenderOptions,
} from './sections.ts'

/** A question with all that belongs to it. */
export function renderQuestionWithAnswer(question: InterviewQuestion, pen: StudyRenderOptions): string[] {
  return [...renderQuestion(question, pen), '', ...renderAnswer(question, pen)]
}

/** The question alone, as somebody would ask it. */
export function renderQuestion(
  { question, tasks, concepts }: InterviewQuestion,
  pen: StudyRenderOptions,
): string[] {
  return renderEntryHeader(question, [formatTaskNumbers(tasks), concepts.join(', ')], pen)
}

/** What is told when the question has been thought about. */
export function renderAnswer(
  { answer, weakAnswerMisses, followUp, sources }: InterviewQuestion,
  pen: StudyRenderOptions,
): string[] {
  return [
    ...renderSection('Model answer', answer, pen),
    '',
    ...renderSection('What a weak answer misses', weakAnswerMisses, pen),
    '',
    ...renderSection('Follow-up', followUp, pen),
    '',
    pen.paint('strong', 'Sources'),
    ...renderLinks(sources, pen),
  ]
}
