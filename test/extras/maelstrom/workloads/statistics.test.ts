import { expect, it } from 'vitest'
import { computeTestResults } from '../../../../lib/extras/maelstrom/workloads/results.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { sendOnceProgram } from '../../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../../support/run.ts'

// The expected values follow the definitions of Jepsen's set-full checker and Maelstrom's network statistics.

const measure = (main: ProgramMain, plan: Partial<Plan>) =>
  computeTestResults(simulateProgram(main, { scenario: 'broadcast', ...plan }).trace, 0)
const finalReads = [read(9000, 'n1', 'c3'), read(9000, 'n2', 'c4')]

it('classifies each value, and counts each message', () => {
  const { workload, net } = measure(sendOnceProgram, {
    // A value reaches n2 after 10 ms, so these reads miss the first three. The partition drops the fourth.
    operations: [
      broadcast(100, 'n1', 1),
      read(100.6, 'n2'),
      broadcast(200, 'n1', 2),
      read(204, 'n2'),
      broadcast(300, 'n1', 3),
      read(309, 'n2'),
      broadcast(400, 'n1', 4),
      ...finalReads,
    ],
    faults: [{ kind: 'partition', name: 'p', from: 350, to: 500, links: [{ from: ['n1'], to: ['n2'] }] }],
    duplicate: 1,
  })
  expect(workload).toMatchObject({
    attemptCount: 4,
    stableCount: 3,
    staleCount: 2,
    lostCount: 1,
    neverReadCount: 0,
    stableLatencies: { 0: 0, 0.5: 4, 0.95: 9, 0.99: 9, 1: 9 },
  })
  expect(net).toEqual({
    servers: { sendCount: 4, recvCount: 6, msgCount: 4, msgsPerOp: 4 / 9 },
    clients: { sendCount: 18, recvCount: 18, msgCount: 18, msgsPerOp: 2 },
    all: { sendCount: 22, recvCount: 24, msgCount: 22, msgsPerOp: 22 / 9 },
  })
})

it("has no latencies without a stable value, and doesn't call an unacknowledged value lost", () => {
  const { workload } = measure(sendOnceProgram, {
    operations: [broadcast(100, 'n1', 1), broadcast(200, 'n2', 2), ...finalReads],
    faults: [{ kind: 'crash', node: 'n2', at: 50, restartAt: 500 }],
  })
  expect(workload).toMatchObject({ stableCount: 0, lost: [1], neverRead: [2], neverReadCount: 1 })
  expect(workload).not.toHaveProperty('stableLatencies')
})

it('counts outcomes and duplicate IDs', () => {
  // Error 11 is definite, and 13 isn't.
  const replies = [
    ...[1, 1, 1, 2].map((id) => ({ type: 'generate_ok', id })),
    ...[11, 13, 13].map((code) => ({ type: 'error', code })),
  ]
  const operations = replies.map((_, index) => request(100 + index, 'n1', 'generate'))
  expect(
    measure((node) => node.on('generate', () => replies.shift()), { scenario: 'unique-ids', operations }),
  ).toMatchObject({
    ops: { invoked: 7, ok: 4, failed: 1, indeterminate: 2 },
    availability: { okFraction: 4 / 7 },
    workload: { attemptedCount: 7, acknowledgedCount: 4, duplicatedCount: 1 },
  })
})

it("accepts a counter's total with or without each unacknowledged add", () => {
  const operations = [10, -1, -5].map((delta, index) => ({
    at: 100,
    client: `c${index + 1}`,
    node: 'n1',
    body: { type: 'add', delta },
  }))
  const main: ProgramMain = (node) =>
    node.on('add', ({ delta }) => (delta === 10 ? { type: 'add_ok' } : undefined))
  expect(measure(main, { scenario: 'pn-counter', operations }).workload.acceptable).toEqual([
    [4, 5],
    [9, 10],
  ])
})
