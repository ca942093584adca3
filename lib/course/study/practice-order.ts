import { formatChecksum } from '../../common/checksum.ts'
import type { InterviewQuestion } from './interview.ts'

/** A question is known if the learner made every key point. */
export type Rating = {
  id: string
  isKnown: boolean
  /** From `identifyPoint`. A stored rating may lack them. */
  missedPoints?: readonly string[] | undefined
}

/** A checksum of the text, because an index would name the wrong point after an upgrade reorders or replaces them. */
export const identifyPoint = (keyPoint: string) => formatChecksum(keyPoint)

export type PracticeHistory = {
  /** Each question's latest rating, by its ID. `at` is an ISO 8601 timestamp. */
  ratings: ReadonlyMap<string, Omit<Rating, 'id'> & { at: string }>
  passedTasks: ReadonlySet<string>
}

export const emptyHistory: PracticeHistory = { ratings: new Map(), passedTasks: new Set() }

export type QuestionStatus = 'missed' | 'unrated' | 'known'

export function getQuestionStatus({ id }: InterviewQuestion, { ratings }: PracticeHistory): QuestionStatus {
  const rating = ratings.get(id)
  if (rating === undefined) return 'unrated'
  return rating.isKnown ? 'known' : 'missed'
}

/**
 * Missed questions, then unrated ones about a passed task, then the rest. Each group starts with the longest
 * unpracticed, which puts an unrated question before a known one. Ties keep their order.
 */
export function orderForPractice(
  questions: readonly InterviewQuestion[],
  history: PracticeHistory,
): InterviewQuestion[] {
  const getGroup = (question: InterviewQuestion) => {
    const status = getQuestionStatus(question, history)
    if (status === 'missed') return 0
    return status === 'unrated' && question.tasks.some((task) => history.passedTasks.has(task)) ? 1 : 2
  }
  const getTime = ({ id }: InterviewQuestion) => Date.parse(history.ratings.get(id)?.at ?? '') || 0
  return questions.toSorted((a, b) => getGroup(a) - getGroup(b) || getTime(a) - getTime(b))
}
