import type { Track } from '../track/load.ts'
import { requireFragment } from './entries.ts'
import { parseLinks, parseNames, parseTaskNumbers, type SourceLink } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** The text fields are Markdown. */
export type InterviewQuestion = {
  question: string
  /** Numbers of the tasks that prepare for this question. */
  tasks: string[]
  concepts: string[]
  answer: string
  weakAnswerMisses: string
  followUp: string
  sources: SourceLink[]
}

export function loadInterviewQuestions(root: string, track: Track): InterviewQuestion[] {
  const entries = readStudyFile(root, 'interview.md', {
    fields: ['tasks', 'concepts'],
    sections: ['Model answer', 'What a weak answer misses', 'Follow-up', 'Sources'],
  })
  return entries.map(({ title, fields, sections }) => ({
    question: title,
    tasks: parseTaskNumbers(requireFragment(fields, 'tasks'), track),
    concepts: parseNames(requireFragment(fields, 'concepts')),
    answer: requireFragment(sections, 'Model answer').text,
    weakAnswerMisses: requireFragment(sections, 'What a weak answer misses').text,
    followUp: requireFragment(sections, 'Follow-up').text,
    sources: parseLinks(requireFragment(sections, 'Sources').lines),
  }))
}

/** The question for a task's debrief: the first one that lists the task first, or else the first that lists it. */
export function findFeaturedQuestion(
  questions: InterviewQuestion[],
  { number }: { number: string },
): InterviewQuestion | undefined {
  return (
    questions.find(({ tasks }) => tasks[0] === number) ??
    questions.find(({ tasks }) => tasks.includes(number))
  )
}
