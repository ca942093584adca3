import { ContentError } from '../track/content-error.ts'
import type { Track } from '../track/load.ts'
import { requireFragment, type StudyPassage } from './entries.ts'
import { parseLinks, parseNames, parseTaskNumbers, type SourceLink } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** The question and the key points are plain text. The other texts are Markdown. */
export type InterviewQuestion = {
  /** Saved ratings refer to this, so they survive rewording and renumbering. */
  id: string
  /** Its position in the file, from 1. Filters and the practice order don't change it. */
  number: number
  question: string
  /** Numbers of the tasks that prepare for this question, the closest first. */
  tasks: string[]
  /** The slugs of those tasks' challenges that act the answer out. */
  challenges: string[]
  concepts: string[]
  keyPoints: string[]
  answer: string
  weakAnswerMisses: string
  /** The tasks and commands that back the answer, which a candidate wouldn't mention. */
  inWorkbench?: string | undefined
  /** In the order in which they're asked. There's at least one. */
  followUps: FollowUp[]
  sources: SourceLink[]
}

export type FollowUp = { question: string; answer: string }

/** Throws a ContentError with the line of a malformed entry. */
export function loadInterviewQuestions(root: string, track: Track): InterviewQuestion[] {
  const entries = readStudyFile(root, 'interview.md', {
    fields: ['id', 'tasks', 'concepts'],
    optional: ['challenges'],
    sections: ['Key points', 'Model answer', 'What a weak answer misses', 'Follow-ups', 'Sources'],
    optionalSections: ['In the workbench'],
  })
  const ids = new Set<string>()
  return entries.map(({ title, fields, sections }, index) => {
    const { text: id, location } = requireFragment(fields, 'id')
    if (ids.has(id)) throw new ContentError(location, `the ID "${id}" appears twice.`)
    ids.add(id)
    const challenges = fields.get('challenges')
    return {
      id,
      number: index + 1,
      question: title,
      tasks: parseTaskNumbers(requireFragment(fields, 'tasks'), track),
      challenges: challenges ? parseNames(challenges) : [],
      concepts: parseNames(requireFragment(fields, 'concepts')),
      keyPoints: parseKeyPoints(requireFragment(sections, 'Key points')),
      answer: requireFragment(sections, 'Model answer').text,
      weakAnswerMisses: requireFragment(sections, 'What a weak answer misses').text,
      inWorkbench: sections.get('In the workbench')?.text,
      followUps: parseFollowUps(requireFragment(sections, 'Follow-ups')),
      sources: parseLinks(requireFragment(sections, 'Sources').lines),
    }
  })
}

function parseKeyPoints({ lines }: StudyPassage): string[] {
  return lines.map(({ text, location }) => {
    if (text.startsWith('- ')) return text.slice(2).trim()
    throw new ContentError(location, `expected "- " and a key point, got "${text}".`)
  })
}

function parseFollowUps({ text, location }: StudyPassage): FollowUp[] {
  return text.split(/^(?=Q: )/m).map((pair) => {
    const [question = '', answer, ...extra] = pair.split(/^A: /m).map((part) => part.trim())
    if (question.startsWith('Q: ') && answer && extra.length === 0)
      return { question: question.slice(3), answer }
    throw new ContentError(location, 'expected one "A: " line after each "Q: " line.')
  })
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
