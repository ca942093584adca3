import { describe, expect, it } from 'vitest'
import { findIdleIntervals } from '../../../../lib/rules/checks/rounds/idle-intervals.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { baseGossipPlan, createGossiper } from '../../../support/gossiper.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

describe('findIdleIntervals', () => {
  const getIntervals = (plan: Partial<Plan> = {}) =>
    findIdleIntervals(simulateProgram(createGossiper(), { ...baseGossipPlan, ...plan }), 1000)

  it('starts an interval after convergence and ends it at the next write', () => {
    // n1 pushes at 200 ms, so its peers have the value at 210 ms.
    const secondWrite = broadcast(3000, 'n1', 4712, 'c2')
    expect(getIntervals({ operations: [...(baseGossipPlan.operations ?? []), secondWrite] })).toEqual([
      { from: 1210, to: 3000 },
      // The second value is pushed at 3.2 s.
      { from: 4210, to: 5000 },
    ])
  })

  it('waits for a node that starts late to catch up', () => {
    expect(getIntervals({ faults: [{ kind: 'crash', node: 'n3', at: 1, restartAt: 2500 }] })).toEqual([
      { from: 1210, to: 2500 },
      { from: 3610, to: 5000 },
    ])
  })

  it('finds nothing if the nodes never converge', () => {
    expect(getIntervals({ loss: 1 })).toEqual([])
  })
})
