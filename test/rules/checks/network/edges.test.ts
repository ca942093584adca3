import { describe, expect, it } from 'vitest'
import { checkNeighborsOnly, countEdges } from '../../../../lib/rules/checks/network/edges.ts'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { sendOnceProgram } from '../../../support/programs.ts'
import { broadcast, createPlan, simulateProgram } from '../../../support/run.ts'

const line = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] }

describe('checkNeighborsOnly', () => {
  const check = (main: ProgramMain, topology: Topology) =>
    checkNeighborsOnly(simulateProgram(main, { topology, operations: [broadcast(100, 'n1', 42)] }))

  it('passes when nodes send only to their neighbors', () => {
    expect(check(solution, line)).toEqual({ kind: 'holds' })
  })

  it('treats edges as undirected', () => {
    expect(check(sendOnceProgram, { n1: [], n2: ['n1'] })).toEqual({ kind: 'holds' })
  })

  it('fails on a message to a non-neighbor', () => {
    expect(check(sendOnceProgram, line)).toMatchObject({
      reason: 'not-a-neighbor',
      at: 100,
      message: expect.stringContaining('gives n1 only n2.'),
      steps: [{ link: { from: 'n1', to: 'n3' } }],
    })
  })

  it('fails when the sender has no neighbors', () => {
    expect(check(sendOnceProgram, { n1: [], n2: [] })).toMatchObject({
      message: expect.stringMatching(/to n2, .* gives n1 no neighbors/),
    })
  })
})

it.each([
  ['an edge once when both endpoints list it', { topology: line }, 2],
  ['an edge that only one endpoint lists', { topology: { n1: ['n2', 'n3'], n2: [], n3: [] } }, 2],
  ['nothing without a topology', {}, 0],
])('countEdges counts %s', (_, plan, count) => {
  expect(countEdges(createPlan(plan))).toBe(count)
})
