// A sitting of interview practice. The terminal UI and `interview` both turn input into these actions.

import { isDeepStrictEqual } from 'node:util'
import type { Task } from '../track/task.ts'
import type { FollowUp, InterviewQuestion } from './interview.ts'
import { identifyPoint, type PracticeHistory, type Rating } from './practice-order.ts'

const questionsPerSitting = 5

export type Sitting = {
  /** There's at least one. */
  questions: readonly InterviewQuestion[]
  /** The questions for further sittings. A learner who ends this one early isn't offered any. */
  upcoming: readonly InterviewQuestion[]
  /** As it was at the start, so that a new rating doesn't replace what was missed last time. */
  history: PracticeHistory
  index: number
  stage: SittingStage
  /** The indexes of the key points that the learner has ticked. */
  ticks: ReadonlyMap<InterviewQuestion, readonly number[]>
  /** The questions that this sitting has rated, and the key points that the learner missed in each. */
  results: ReadonlyMap<InterviewQuestion, readonly string[]>
}

export type SittingStage =
  | { kind: 'question' | 'key-points' | 'model-answer' | 'summary' }
  | { kind: 'follow-up' | 'follow-up-answer'; index: number; followUp: FollowUp }
  | { kind: 'full-answer'; openedFrom: SittingStage }

export type SittingAction =
  | { kind: 'continue' | 'toggle-answer' | 'finish' }
  /** Replaces the current question's ticks. */
  | { kind: 'tick'; points: readonly number[] }
  | { kind: 'skip'; by: 1 | -1 }

export function startSitting(questions: readonly InterviewQuestion[], history: PracticeHistory): Sitting {
  return {
    questions: questions.slice(0, questionsPerSitting),
    upcoming: questions.slice(questionsPerSitting),
    history,
    index: 0,
    stage: { kind: 'question' },
    ticks: new Map(),
    results: new Map(),
  }
}

/** The sitting that the summary offers, if any. */
export function findNextSitting({ upcoming, history }: Sitting): Sitting | undefined {
  return upcoming.length > 0 ? startSitting(upcoming, history) : undefined
}

export const getQuestion = ({ questions, index }: Sitting) => questions[index] as InterviewQuestion

export const getTicks = (sitting: Sitting) => sitting.ticks.get(getQuestion(sitting)) ?? []

export function wasMissedLastTime(sitting: Sitting, keyPoint: string): boolean {
  const { missedPoints = [] } = sitting.history.ratings.get(getQuestion(sitting).id) ?? {}
  return missedPoints.includes(identifyPoint(keyPoint))
}

/** The caller saves `rating` before it shows the new state, so that quitting at any point loses no result. */
export function advanceSitting(
  before: Sitting,
  action: SittingAction,
): { sitting: Sitting; rating?: Rating } {
  const sitting = reduceSitting(before, action)
  const question = getQuestion(before)
  const missed = sitting.results.get(question)
  if (missed === undefined || isDeepStrictEqual(missed, before.results.get(question))) return { sitting }
  const rating = { id: question.id, isKnown: missed.length === 0, missedPoints: missed.map(identifyPoint) }
  return { sitting, rating }
}

function reduceSitting(sitting: Sitting, action: SittingAction): Sitting {
  const { stage } = sitting
  switch (action.kind) {
    case 'continue':
      return goToNextStage(sitting)
    case 'tick':
      return setTicks(sitting, action.points)
    case 'toggle-answer':
      return {
        ...sitting,
        stage: stage.kind === 'full-answer' ? stage.openedFrom : { kind: 'full-answer', openedFrom: stage },
      }
    case 'skip':
      return askQuestion(rateIfTicked(sitting), Math.max(0, sitting.index + action.by))
    case 'finish':
      return { ...rateIfTicked(sitting), upcoming: [], stage: { kind: 'summary' } }
  }
}

function goToNextStage(sitting: Sitting): Sitting {
  const { stage } = sitting
  switch (stage.kind) {
    case 'question':
      return { ...sitting, stage: { kind: 'key-points' } }
    case 'key-points':
      // A follow-up builds on the answer, so a learner who missed part of it reads it first.
      return listUnticked(sitting).length > 0
        ? { ...rate(sitting), stage: { kind: 'model-answer' } }
        : askFollowUp(rate(sitting), 0)
    case 'model-answer':
      return askFollowUp(sitting, 0)
    case 'full-answer':
      // A learner who goes straight to the answer is only reading, and isn't asked for a rating.
      return stage.openedFrom.kind === 'question'
        ? askFollowUp(sitting, 0)
        : { ...sitting, stage: stage.openedFrom }
    case 'follow-up':
      return { ...sitting, stage: { ...stage, kind: 'follow-up-answer' } }
    case 'follow-up-answer':
      return askFollowUp(sitting, stage.index + 1)
    case 'summary':
      return sitting
  }
}

/** A learner who has ticked only some points may not be done, so that isn't a miss until they move on. */
function setTicks(before: Sitting, points: readonly number[]): Sitting {
  const question = getQuestion(before)
  const sitting = { ...before, ticks: new Map(before.ticks).set(question, points) }
  return listUnticked(sitting).length === 0 || sitting.results.has(question) ? rate(sitting) : sitting
}

function rate(sitting: Sitting): Sitting {
  return { ...sitting, results: new Map(sitting.results).set(getQuestion(sitting), listUnticked(sitting)) }
}

const rateIfTicked = (sitting: Sitting) => (getTicks(sitting).length > 0 ? rate(sitting) : sitting)

export const listUnticked = (sitting: Sitting) =>
  getQuestion(sitting).keyPoints.filter((_, index) => !getTicks(sitting).includes(index))

function askFollowUp(sitting: Sitting, index: number): Sitting {
  const followUp = getQuestion(sitting).followUps[index]
  if (followUp === undefined) return askQuestion(sitting, sitting.index + 1)
  return { ...sitting, stage: { kind: 'follow-up', index, followUp } }
}

function askQuestion(sitting: Sitting, index: number): Sitting {
  if (index === sitting.questions.length) return { ...sitting, stage: { kind: 'summary' } }
  return { ...sitting, index, stage: { kind: 'question' } }
}

export function listMissed(sitting: Sitting): InterviewQuestion[] {
  return sitting.questions.filter((question) => (sitting.results.get(question) ?? []).length > 0)
}

/** A task, or with `spec`, one of its challenges. */
export type Revisit = { task: Task; spec?: { slug: string; title: string } }

/** The closest task and the challenges of each missed question, once each. */
export function listRevisits(
  sitting: Sitting,
  tasks: readonly Task[],
  challenges: readonly Required<Revisit>[],
): Revisit[] {
  const missed = listMissed(sitting)
  return [
    ...tasks
      .filter(({ number }) => missed.some((question) => question.tasks[0] === number))
      .map((task) => ({ task })),
    ...challenges.filter(({ spec }) => missed.some((question) => question.challenges.includes(spec.slug))),
  ]
}
