import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { createClockReader } from '../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'

function clockLogger(node: Node) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('log_time', () => node.log(node.now()))
}

function readClocks(plan: Partial<Plan>): { logged: number[]; computed: number[] } {
  const run = simulateProgram(clockLogger, {
    operations: [request(100, 'n1', 'log_time'), request(900, 'n1', 'log_time', 'c2')],
    ...plan,
  })
  const clock = createClockReader(run.trace)
  return {
    logged: getLogs(run).map(Number),
    computed: eventsOfKind(run, 'log').map((event) => clock('n1', event)),
  }
}

describe('createClockReader', () => {
  it('matches node.now()', () => {
    const { logged, computed } = readClocks({})
    expect(computed).toEqual(logged)
    expect(logged.map((ms) => new Date(ms).toISOString())).toEqual([
      '2026-01-01T00:00:00.100Z',
      '2026-01-01T00:00:00.900Z',
    ])
  })

  it('includes skew and clock steps', () => {
    const { logged, computed } = readClocks({
      skew: { n1: -2000 },
      faults: [{ kind: 'clock-step', node: 'n1', at: 500, stepMs: -3000 }],
    })
    expect(computed).toEqual(logged)
    expect((logged[1] as number) - (logged[0] as number)).toBe(800 - 3000)
  })

  it('ignores clock steps on other nodes', () => {
    const { logged, computed } = readClocks({
      faults: [{ kind: 'clock-step', node: 'n2', at: 500, stepMs: -3000 }],
    })
    expect(computed).toEqual(logged)
    expect((logged[1] as number) - (logged[0] as number)).toBe(800)
  })
})
