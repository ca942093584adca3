import type { Run } from '#checks'
import {
  createDifference,
  localReads,
  nodeNumbering,
  noServices,
  type OriginalExercise,
  replyDeadline,
} from '#original'
import { getDelta, sumDeltas } from '#stores'
import { getChanges } from './checks.ts'

/** Why a node that was written for Maelstrom may fail this task. */
export const original: OriginalExercise = {
  name: "Fly.io's exercise 4",
  test: { workload: 'g-counter', nodeCount: 3, timeLimit: 20, rate: 100, nemesis: 'partition' },
  requests: ['add', 'read'],
  differences: [
    noServices,
    nodeNumbering,
    localReads,
    replyDeadline,
    {
      id: 'convergence-deadline',
      explain: (run, finding) =>
        finding?.reason === 'wrong-total' && endsWithTotal(run)
          ? 'Maelstrom waits 10 s before its final reads. This task allows 5 s.'
          : undefined,
    },
    {
      id: 'negative-deltas',
      explain: (run, finding) =>
        isDueToDecrement(run, finding?.reason)
          ? "The exercise's counter only grows. In this task, a `delta` may be negative."
          : undefined,
    },
    createDifference(
      'bounded-state',
      ['state-grows-with-adds'],
      'The exercise allows messages of any size. This task limits the bytes that a node needs to catch up.',
    ),
  ],
}

function endsWithTotal(run: Run): boolean {
  const total = sumDeltas(run.requests('add'))
  return getChanges(run).every(({ after, until }) => until < Infinity || after === total)
}

function isDueToDecrement(run: Run, reason: string | undefined): boolean {
  const decrements = run.requests('add').filter((add) => getDelta(add) < 0)
  if (reason === 'wrong-total' || reason === 'impossible-value')
    // With a lost or duplicated message, the cause may be a bug that increments would show too.
    return (
      decrements.length > 0 &&
      run.messages().every(({ drops, deliveries }) => drops.length === 0 && deliveries.length < 2)
    )
  const firstRejected = run.requests().find(({ reply }) => reply === undefined || reply.body.type === 'error')
  return decrements.some((add) => add === firstRejected) && run.partitions.length === 0
}
