import { expect, it } from 'vitest'
import { convergesToTotal } from '../../../exercises/5-beyond-the-track/5-pn-counter/grader/checks.ts'
import counterGrader from '../../../exercises/5-beyond-the-track/5-pn-counter/grader/grader.ts'
import { findSettledIntervals } from '../../../lib/rules/checks/settled-intervals.ts'
import { checkConvergenceDeadline } from '../../../lib/rules/checks/values/convergence-deadline.ts'
import { isolateAll } from '../../../lib/rules/scenarios/partitions.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { broadcast, runPlan, simulateProgram, workload } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'

const faults = [isolateAll(['n1', 'n2'], 0, 1000)]

/** Only the next write repairs a lost message. */
function syncsOnWrite(node: Node) {
  let messages: unknown[] = []
  node.on('broadcast', ({ message }) => {
    messages.push(message)
    node.send('n2', { type: 'sync', messages })
    return { type: 'broadcast_ok' }
  })
  node.on('sync', (body) => {
    messages = body.messages
  })
  node.on('read', () => ({ type: 'read_ok', messages }))
}

function sendsTotalOnAdd(node: Node) {
  let value = 0
  node.on('add', ({ delta }) => {
    value += delta
    node.send('n2', { type: 'sync', value })
    return { type: 'add_ok' }
  })
  node.on('sync', (body) => {
    value = body.value
  })
  node.on('read', () => ({ type: 'read_ok', value }))
}

it.each([
  [5900, [], 'holds'],
  [6100, [{ deadline: 6000, until: 6100 }], 'fails'],
])('judges the pause before a write at %i ms only if it outlasts the deadline', (at, intervals, kind) => {
  const operations = [broadcast(100, 'n1', 7), broadcast(at, 'n1', 8)]
  const run = simulateProgram(syncsOnWrite, { operations, faults, until: 12_000 })
  expect(findSettledIntervals(run, run.requests(), 5000)).toEqual(intervals)
  expect(checkConvergenceDeadline(run, workload, 5000).kind).toBe(kind)
})

it.each([
  [5900, 0],
  [6100, 1],
])('judges a counter before an add at %i ms repairs it', (lastAt, failureCount) => {
  const operations = [100, lastAt].map((at) => ({
    at,
    client: 'c1',
    node: 'n1',
    body: { type: 'add', delta: 1 },
  }))
  const plan = { ...buildScenarioPlan(counterGrader, 'backlog', 1), operations, faults }
  expect([...convergesToTotal(runPlan(sendsTotalOnAdd, plan))]).toHaveLength(failureCount)
})
