import { describe, expect, it } from 'vitest'
import { findMinFanout, meetsTarget, type ReachGoal } from '../../lib/theory/minimum-fanout.ts'
import { findMinRounds } from '../../lib/theory/minimum-rounds.ts'
import { minFanoutCases } from './reference.ts'

const noFaults = { crashed: 0, loss: 0 }

describe('findMinFanout', () => {
  it.each([
    [25, 5, 'forever', [3, 3, 4, 4]],
    [100, 5, 'forever', [4, 5, 5, 6]],
    [100, 10, 'forever', [2, 2, 2, 3]],
    [1000, 8, 'forever', [4, 4, 4, 5]],
    [100, 'inf', 'once', [7, 9, 11, 13]],
    [1000, 'inf', 'once', [10, 12, 14, 16]],
  ] as const)('matches known values for %i nodes, %s rounds, model %s', (nodes, rounds, model, fanouts) => {
    const actual = [0.9, 0.99, 0.999, 0.9999].map((target) => {
      const { minFanout, methodAt } = findMinFanout({ ...noFaults, nodes, rounds, model, target })
      expect(methodAt(minFanout ?? 0)).toBe('exact')
      return minFanout
    })
    expect(actual).toEqual(fanouts)
  })

  it('matches an independent implementation', () => {
    for (const { params, fanouts } of minFanoutCases.filter(({ params }) => params.nodes <= 100)) {
      for (const { target, minFanout } of fanouts.filter(({ minFanout }) => minFanout !== null)) {
        const goal = { ...params, target }
        expect(findMinFanout(goal).minFanout, JSON.stringify(goal)).toBe(minFanout)
      }
    }
  })

  it.each<[string, Partial<ReachGoal> & { nodes: number }, number | null]>([
    ['an exact tie with the target', { nodes: 3, rounds: 2, target: 0.75 }, 1],
    ['a target just above a tie', { nodes: 3, rounds: 2, target: 0.7501 }, 2],
    ['a target of 1', { nodes: 10, target: 1 }, 9],
    ['a target of 1 on a million nodes', { nodes: 1_000_000, target: 1 }, 999_999],
    ['a target of 1 with loss', { nodes: 10, target: 1, loss: 0.1 }, null],
    ['a single node', { nodes: 1 }, 0],
    ['a cluster in which every peer has crashed', { nodes: 10, crashed: 9 }, 1],
    ['an unreachable target', { nodes: 100, loss: 0.5, rounds: 1 }, null],
  ])('handles %s', (_, overrides, expected) => {
    const goal: ReachGoal = { ...noFaults, rounds: 3, model: 'forever', target: 0.9, ...overrides }
    expect(findMinFanout(goal).minFanout).toBe(expected)
  })

  it('uses the hybrid solver for a million nodes', () => {
    const goal = { ...noFaults, nodes: 1_000_000, rounds: 12, model: 'forever' as const, target: 0.999 }
    const { minFanout, methodAt, deliveryAt } = findMinFanout(goal)
    expect({ minFanout, method: methodAt(6) }).toEqual({ minFanout: 6, method: 'hybrid' })
    expect(deliveryAt(5).reach.pAll).toBeLessThan(0.999)
  })
})

describe('findMinRounds', () => {
  function solveRounds(goal: Parameters<typeof findMinRounds>[0]) {
    const { delivery } = findMinRounds(goal)
    const first = delivery.byRound.findIndex((reach) => meetsTarget(reach, goal.target))
    return { minRounds: first < 0 ? null : first, delivery }
  }

  it('matches known values for 25 nodes and fanout 2', () => {
    const goal = { ...noFaults, nodes: 25, fanout: 2, model: 'forever' as const }
    expect(solveRounds({ ...goal, target: 0.95 }).minRounds).toBe(6)
    const { minRounds, delivery } = solveRounds({ ...goal, target: 0.99 })
    expect(minRounds).toBe(7)
    expect(delivery.byRound[5]?.pAll).toBeCloseTo(0.734, 4)
    expect(delivery.byRound[6]?.pAll).toBeCloseTo(0.9611, 4)
    expect(delivery.byRound[7]?.pAll).toBeCloseTo(0.9951, 4)
  })

  it('finds none if the epidemic dies out before meeting the target', () => {
    const goal = { ...noFaults, nodes: 100, fanout: 4, model: 'once' as const, target: 0.9 }
    expect(solveRounds(goal).minRounds).toBeNull()
    expect(solveRounds({ ...goal, fanout: 8 }).minRounds).toBeGreaterThan(3)
  })

  it('finds none if no message arrives, unless there is only one node', () => {
    const goal = { ...noFaults, nodes: 10, fanout: 0, model: 'forever' as const, target: 0.9 }
    expect(solveRounds(goal).minRounds).toBeNull()
    expect(solveRounds({ ...goal, fanout: 3, loss: 1 }).minRounds).toBeNull()
    expect(solveRounds({ ...goal, nodes: 1 }).minRounds).toBe(0)
  })

  it('finds large round counts under heavy loss', () => {
    const goal = { nodes: 25, crashed: 0, loss: 0.9, fanout: 1, model: 'forever' as const, target: 0.9 }
    const { minRounds, delivery } = solveRounds(goal)
    expect(minRounds).toBeGreaterThan(50)
    expect(delivery.byRound[(minRounds ?? 0) - 1]?.pAll).toBeLessThan(0.9)
  })
})
