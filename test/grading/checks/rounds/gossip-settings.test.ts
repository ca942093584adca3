import { describe, expect, it } from 'vitest'
import { findSettingsPeriods } from '../../../../lib/grading/checks/rounds/gossip-settings.ts'
import { findIdleIntervals } from '../../../../lib/grading/checks/rounds/idle-intervals.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { baseGossipPlan, configure, createGossiper, gossipDefaults } from '../../../support/gossiper.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const getPeriods = (plan: Partial<Plan>) =>
  findSettingsPeriods(simulateProgram(createGossiper(), { ...baseGossipPlan, ...plan }), gossipDefaults).map(
    ({ node, settings, start, end, isInitial }) => [node, settings.intervalMs, start.at, end.at, isInitial],
  )

describe('findSettingsPeriods', () => {
  it('uses the defaults until a client changes them', () => {
    expect(getPeriods({ operations: [configure(1000, 'n2', 3, 500)] })).toEqual([
      ['n1', 200, 0, 5000, true],
      ['n2', 200, 0, 1000, true],
      ['n2', 500, 1000, 5000, false],
      ['n3', 200, 0, 5000, true],
    ])
  })

  it('resets to the defaults after a crash', () => {
    expect(
      getPeriods({
        nodes: ['n1'],
        operations: [configure(1000, 'n1', 3, 500)],
        faults: [{ kind: 'crash', node: 'n1', at: 2000, restartAt: 3000 }],
      }),
    ).toEqual([
      ['n1', 200, 0, 1000, true],
      ['n1', 500, 1000, 2000, false],
      ['n1', 200, 3000, 5000, true],
    ])
  })
})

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
