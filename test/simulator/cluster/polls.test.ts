import { describe, expect, it } from 'vitest'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, createPlan, simulateProgram } from '../../support/run.ts'
import { listShrinkCandidates } from '../../support/shrink-candidates.ts'

const first = { type: 'read' }
const second = { type: 'topology', topology: {} }
const polls = [{ from: 100, everyMs: 200, rounds: [[first], [second, first]] }]

describe('polls', () => {
  const run = simulateProgram(storeOnlyProgram, {
    polls,
    until: 600,
    faults: [{ kind: 'crash', node: 'n2', at: 200 }],
  })
  const requests = run.index.operations.map(({ invokedAt, node, request }) => [invokedAt, node, request.type])

  it('cycle through their rounds until the run ends', () => {
    expect(requests.filter(([, node]) => node === 'n1')).toEqual([
      [100, 'n1', 'read'],
      [300, 'n1', 'topology'],
      [300, 'n1', 'read'],
      [500, 'n1', 'read'],
    ])
  })

  it('skip crashed nodes', () => {
    expect(requests.filter(([, node]) => node === 'n2')).toEqual([[100, 'n2', 'read']])
  })

  it('come from client c0 and have no latency', () => {
    expect(run.index.operations.every(({ client }) => client === 'c0')).toBe(true)
    expect(run.index.operations.every(({ reply, invokedAt }) => reply?.at === invokedAt)).toBe(true)
  })

  it('are preserved by shrinking', () => {
    const plan = createPlan({ nodes: ['n1', 'n2'], polls, operations: [broadcast(0, 'n1', 1)] })
    const candidates = listShrinkCandidates(plan)
    expect(candidates.length).toBeGreaterThan(0)
    expect(candidates.every((candidate) => candidate.polls === polls)).toBe(true)
  })
})
