import { describe, expect, it } from 'vitest'
import { checkNeighborsOnly, countEdges } from '../../../../lib/grading/checks/network/edges.ts'
import solution from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { expectFailure } from '../../../support/finding.ts'
import { sendOnceProgram } from '../../../support/programs.ts'
import { broadcast, createPlan, simulateProgram } from '../../../support/run.ts'

const line = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] }

describe('messages run along edges', () => {
  it('when neighbours alone are told', () => {
    expect(
      checkNeighborsOnly(
        simulateProgram(solution, { topology: line, operations: [broadcast(100, 'n1', 42)] }),
      ),
    ).toEqual({
      kind: 'holds',
    })
  })

  it('also against the direction in which an edge is given', () => {
    const topology = { n1: ['n2'], n2: [] }
    expect(
      checkNeighborsOnly(
        simulateProgram(sendOnceProgram, { topology, operations: [broadcast(100, 'n2', 42)] }),
      ),
    ).toEqual({
      kind: 'holds',
    })
  })
})

describe('messages leave the edges', () => {
  it('when a node sends to one that is not its neighbour', () => {
    const finding = checkNeighborsOnly(
      simulateProgram(sendOnceProgram, { topology: line, operations: [broadcast(100, 'n1', 42)] }),
    )
    expect(expectFailure(finding)).toMatchObject({
      at: 100,
      message:
        'At 100 ms n1 sent a "broadcast" to n3, which is not its neighbour: the topology gives n1 only n2.',
    })
  })

  it('when a node has no neighbours at all', () => {
    const finding = checkNeighborsOnly(
      simulateProgram(sendOnceProgram, {
        topology: { n1: [], n2: [] },
        operations: [broadcast(100, 'n1', 42)],
      }),
    )
    expect(expectFailure(finding).message).toContain('the topology gives n1 no neighbours.')
  })
})

describe('the edges of a topology', () => {
  it('count once, though each stands at both its ends', () => {
    expect(countEdges(createPlan({ topology: line }))).toBe(2)
  })

  it('count when they stand at one end only', () => {
    expect(countEdges(createPlan({ topology: { n1: ['n2', 'n3'], n2: [], n3: [] } }))).toBe(2)
  })

  it('are none where there is no topology', () => {
    expect(countEdges(createPlan())).toBe(0)
  })
})
