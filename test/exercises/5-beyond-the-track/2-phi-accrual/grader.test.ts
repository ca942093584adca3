import { expect, it } from 'vitest'
import {
  hasValidEntries,
  replayReference,
} from '../../../../exercises/5-beyond-the-track/2-phi-accrual/grader/checks.ts'
import grader from '../../../../exercises/5-beyond-the-track/2-phi-accrual/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import solution from '../../../../solutions/5-beyond-the-track/2-phi-accrual/solution.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes, findFailedChecks } from '../../../support/task-grading.ts'

type EntryFactory = (startedAt: number, now: number) => number[]

/** Two nodes send a heartbeat every second, and always report φ = 2 and no suspects. */
function runWith(entry: EntryFactory) {
  const program = (node: Node) => {
    const [startedAt, peer] = [node.now(), node.peers[0] as string]
    node.every(1000, () =>
      node.send(peer, { type: 'heartbeats', table: { [node.id]: entry(startedAt, node.now()) } }),
    )
    node.on('heartbeats', () => {})
    node.on('suspicion', () => ({ type: 'suspicion_ok', phi: { [peer]: 2 }, suspects: [] }))
  }
  return runPlan(program, {
    ...buildScenarioPlan(grader, 'restart'),
    startSpreadMs: 0,
    loss: 0,
    latency: { kind: 'constant', ms: 10 },
    faults: [{ kind: 'crash', node: 'n2', at: 10_500, restartAt: 30_000 }],
    polls: [{ from: 510, everyMs: 1000, rounds: [[{ type: 'suspicion', threshold: 1 }]] }],
  })
}

const run = runWith((startedAt, now) => [startedAt, now])

it.each([
  ['from four inter-arrival times', 5510, 0],
  ['from five inter-arrival times', 6510, 0.217],
  ['after 18.5 s of silence', 28_510, 8.034],
  ['in a new generation', 31_510, 0],
  ['without counting the outage as an inter-arrival time', 36_510, 0.217],
])('computes φ %s', (_, time, phi) => {
  const reading = replayReference(run).readings.find(
    ({ node, peer, at }) => node === 'n1' && peer === 'n2' && at === time,
  )
  expect(reading?.expected).toBeCloseTo(phi, 3)
})

it('fails hard-coded replies without a diagnosis', () => {
  expect(findFailedChecks(grader, run)).toEqual(['phi', 'suspects'])
  expect(detectMistakes(grader, run)).toEqual([])
})

it.each<[string, EntryFactory]>([
  ['generation-not-increased', (_, now) => [1, now]],
  ['generation-changed', (_, now) => [now, 1]],
  ['version-not-increased', (startedAt) => [startedAt, 1]],
  ['malformed-table', (_, now) => [now]],
])('rejects an invalid entry with %s', (reason, entry) => {
  expect(applyRule(hasValidEntries, runWith(entry))).toMatchObject({ reason })
})

it.each([
  [1000, ['update-interval']],
  [2000, ['heartbeat-rate', 'update-interval']],
])('a node that sends only its own entry every %i ms fails %j', (everyMs, failed) => {
  const program = (node: Node) => {
    let version = 0
    node.every(everyMs, () => {
      const peer = node.peers[version++ % node.peers.length] as string
      node.send(peer, { type: 'heartbeats', table: { [node.id]: [1, version] } })
    })
    node.on('heartbeats', () => {})
  }
  const plan = { ...buildScenarioPlan(grader, 'fault-free'), polls: [] }
  expect(findFailedChecks(grader, runPlan(program, plan))).toEqual(failed)
})

it.each([
  ['fails if it replies first', false, ['phi']],
  ['passes if it applies them before it replies', true, []],
])('a node that queues tables for 1 ms %s, as README.md says', (_, appliesFirst, failed) => {
  const program = (node: Node) => {
    const queue: (() => unknown)[] = []
    const applyQueued = () => {
      for (const apply of queue.splice(0)) apply()
    }
    const queueing: Node = {
      ...node,
      on: (type, handler) =>
        node.on(type, (body, message) => {
          if (type === 'heartbeats') {
            queue.push(() => handler(body, message))
            node.after(1, applyQueued)
            return undefined
          }
          if (appliesFirst) applyQueued()
          return handler(body, message)
        }),
    }
    solution(queueing)
  }
  // Each request arrives half a millisecond after a table.
  const polls = [{ from: 1010.5, everyMs: 1000, rounds: [[{ type: 'suspicion', threshold: 1 }]] }]
  const latency = { kind: 'constant', ms: 10 } as const
  const plan = {
    ...buildScenarioPlan(grader, 'restart'),
    startSpreadMs: 0,
    loss: 0,
    faults: [],
    latency,
    polls,
  }
  expect(findFailedChecks(grader, runPlan(program, plan))).toEqual(failed)
})
