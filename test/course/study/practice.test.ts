import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { emptyHistory, orderForPractice } from '../../../lib/course/study/practice-order.ts'
import {
  advanceSitting,
  findNextSitting,
  listRevisits,
  type SittingAction,
  startSitting,
  wasMissedLastTime,
} from '../../../lib/course/study/sitting.ts'
import { appendEntry, findJournalDamage, journalPath } from '../../../lib/course/workspace/journal.ts'
import { readPracticeHistory, readProgress } from '../../../lib/course/workspace/progress.ts'
import { createDirWithWorkspace, track } from '../../cli/workbench.ts'
import { createQuestion } from './questions.ts'

const next: SittingAction = { kind: 'continue' }
const skip: SittingAction = { kind: 'skip', by: 1 }
const answer: SittingAction = { kind: 'toggle-answer' }
const tick = (...points: number[]): SittingAction => ({ kind: 'tick', points })

function play(actions: SittingAction[], questions = [createQuestion('a')]) {
  let sitting = startSitting(questions, emptyHistory)
  const results = actions.map((action) => {
    const result = advanceSitting(sitting, action)
    sitting = result.sitting
    return result
  })
  return {
    sitting,
    stages: results.map((result) => result.sitting.stage.kind),
    ratings: results.flatMap(({ rating }) => rating ?? []),
    saved: results.flatMap(({ rating }) => rating?.isKnown ?? []),
  }
}

it('goes from the key points through each follow-up, with a stage before each answer', () => {
  expect(play(Array(7).fill(next)).stages).toEqual([
    'key-points',
    'model-answer',
    'follow-up',
    'follow-up-answer',
    'follow-up',
    'follow-up-answer',
    'summary',
  ])
})

it.each([
  [[0, 2], 2, ['model-answer', 'follow-up']],
  [[0, 1, 2], 2, ['follow-up', 'follow-up-answer']],
  [[], 0, ['model-answer', 'summary']],
])('shows the model answer only after a miss: ticks %j, %i follow-ups', (points, count, expected) => {
  const question = createQuestion('a', { followUps: createQuestion('a').followUps.slice(0, count) })
  expect(play([next, tick(...points), next, next], [question]).stages.slice(2)).toEqual(expected)
})

it.each([
  ['no ticks', [next, next], [false]],
  ['some ticks', [next, tick(0, 2), next], [false]],
  ['one tick three times', [next, tick(0, 0, 0), next], [false]],
  ['all ticks, before they are confirmed', [next, tick(0, 1, 2)], [true]],
  ['a tick that is taken back', [next, tick(0, 1, 2), tick(0, 1), next], [true, false]],
  ['ticks around a look at the answer', [next, tick(0, 1, 2), answer, next, next], [true]],
  ['ticking that may not be done', [next, tick(0), tick(0, 1)], []],
  ['some ticks, and then skipping', [next, tick(0), skip], [false]],
  ['a slip, and then skipping', [next, tick(0), tick(), skip], []],
  ['skipping', [next, skip], []],
  ['only reading', [answer, next, next, next, next, next], []],
])('saves the right ratings for %s', (_, actions, saved) => {
  expect(play(actions).saved).toEqual(saved)
})

it('asks five questions, and offers the rest unless the learner ended the sitting', () => {
  const questions = [...'abcdefg'].map((id) => createQuestion(id))
  const { sitting, stages } = play(Array(5).fill(skip), questions)
  expect(stages.indexOf('summary')).toBe(4)
  expect(findNextSitting(sitting)).toMatchObject({ questions: questions.slice(5), upcoming: [] })
  expect(findNextSitting(play([{ kind: 'finish' }], questions).sitting)).toBeUndefined()
})

it('remembers the points that were missed last time, even if an upgrade moves them', async () => {
  const workspace = { folder: join(await createDirWithWorkspace(), 'gossip-workspace') }
  const [first = '', second = '', third = ''] = createQuestion('a').keyPoints
  const listReminders = (keyPoints: string[]) => {
    const sitting = startSitting([createQuestion('a', { keyPoints })], readPracticeHistory(workspace))
    return keyPoints.filter((point) => wasMissedLastTime(sitting, point))
  }
  // The learner goes back and corrects a tick, which leaves the question missed.
  const { ratings } = play([next, tick(0), next, { kind: 'skip', by: -1 }, next, tick(0, 2)])
  for (const rating of ratings) appendEntry(workspace, { kind: 'rating', ...rating, at: '2026' })
  expect(listReminders([first, second, third])).toEqual([second])
  expect(listReminders([second, 'It is new.', first])).toEqual([second])
})

it.each(['', ',"missedPoints":7'])('keeps a rating that names no points: %j', async (field) => {
  const workspace = { folder: join(await createDirWithWorkspace(), 'gossip-workspace') }
  appendFileSync(journalPath(workspace), `{"kind":"rating","id":"a","isKnown":false,"at":"2026"${field}}\n`)
  expect(readPracticeHistory(workspace).ratings.get('a')).toMatchObject({
    isKnown: false,
    missedPoints: undefined,
  })
  expect(findJournalDamage(journalPath(workspace))).toBeUndefined()
})

it('sends the learner back to each task and challenge of a missed question once', () => {
  const questions = [
    createQuestion('missed', { tasks: ['1.2', '1.1'], challenges: ['on 1.1'] }),
    createQuestion('also missed', { tasks: ['1.2'] }),
    createQuestion('known', { tasks: ['1.3'], challenges: ['on 1.3'] }),
    createQuestion('unrated', { tasks: ['1.4'] }),
  ]
  const { sitting } = play(
    [next, next, skip, next, tick(1), skip, next, tick(0, 1, 2), skip, skip],
    questions,
  )
  const challenges = track.tasks.map((task) => ({ task, spec: { slug: `on ${task.number}`, title: '' } }))
  const revisits = listRevisits(sitting, track.tasks, challenges)
  expect(revisits.map(({ task, spec }) => spec?.slug ?? task.number)).toEqual(['1.2', 'on 1.1'])
})

it("orders questions by the journal's latest ratings and passes", async () => {
  const workspace = { folder: join(await createDirWithWorkspace(), 'gossip-workspace') }
  appendEntry(workspace, { kind: 'attempt', task: '2.1', at: '', verdict: 'passed', stars: 0, seed: 1 })
  appendEntry(workspace, { kind: 'attempt', task: '1.1', at: '', verdict: 'violated', stars: 0, seed: 1 })
  // Out of order, as after a Git merge.
  for (const [id, day, isKnown] of [
    ['learned', 6, true],
    ['learned', 1, false],
    ['forgotten', 2, true],
    ['forgotten', 5, false],
    ['missed', 4, false],
    ['known', 3, true],
    ['no longer asked', 1, false],
  ] as const)
    appendEntry(workspace, { kind: 'rating', id, at: `2026-01-0${day}T00:00:00.000Z`, isKnown })
  appendFileSync(journalPath(workspace), '{"kind":"rating","id":"known","at":"2027"}\n')

  const expected = ['missed', 'forgotten', 'prepared', 'unprepared', 'known', 'learned']
  const questions = expected
    .toReversed()
    .map((id) => createQuestion(id, { tasks: id === 'unprepared' ? ['1.1'] : ['3.1', '2.1'] }))
  expect(orderForPractice(questions, readPracticeHistory(workspace)).map(({ id }) => id)).toEqual(expected)
  expect([...readProgress(workspace).keys()]).toEqual(['2.1', '1.1'])
  expect(findJournalDamage(journalPath(workspace))).toEqual({ kind: 'invalid-lines', lines: [10] })
})
