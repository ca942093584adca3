import type { InterviewQuestion } from '../../../course/study/interview.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderLinks,
  renderSection,
  type StudyRenderOptions,
} from '../course/study-entries.ts'

export function renderQuestionWithAnswer(question: InterviewQuestion, style: StudyRenderOptions): string[] {
  return [...renderQuestion(question, style), '', ...renderAnswer(question, style)]
}

export function renderQuestion(
  { question, tasks, concepts }: InterviewQuestion,
  style: StudyRenderOptions,
): string[] {
  return renderEntryHeader(question, [formatTaskNumbers(tasks), concepts.join(', ')], style)
}

export function renderAnswer(
  { answer, weakAnswerMisses, followUp, sources }: InterviewQuestion,
  style: StudyRenderOptions,
): string[] {
  return [
    ...renderSection('Model answer', answer, style),
    '',
    ...renderSection('What a weak answer misses', weakAnswerMisses, style),
    '',
    ...renderSection('Follow-up', followUp, style),
    '',
    style.paint('strong', 'Sources'),
    ...renderLinks(sources, style),
  ]
}
