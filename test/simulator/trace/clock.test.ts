import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { createClockReader } from '../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'

function clockLogger(node: Node) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('log_time', () => node.log(node.now()))
}

describe('createClockReader', () => {
  const stepBack = (node: string): Plan['faults'] => [{ kind: 'clock-step', node, at: 500, stepMs: -3000 }]

  it.each<[string, Partial<Plan>, number[]]>([
    ['without faults', {}, [100, 900]],
    ['with skew and a clock step', { skew: { n1: -2000 }, faults: stepBack('n1') }, [-1900, -4100]],
    ['with a clock step on another node', { faults: stepBack('n2') }, [100, 900]],
  ])('matches node.now() %s', (_, plan, offsets) => {
    const operations = [request(100, 'n1', 'log_time'), request(900, 'n1', 'log_time', 'c2')]
    const run = simulateProgram(clockLogger, { operations, ...plan })
    const clock = createClockReader(run.trace)
    const expected = offsets.map((ms) => Date.UTC(2026, 0, 1) + ms)
    expect(getLogs(run).map(Number)).toEqual(expected)
    expect(eventsOfKind(run, 'log').map((event) => clock('n1', event))).toEqual(expected)
  })
})
