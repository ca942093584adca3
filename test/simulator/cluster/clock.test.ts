import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { eventsOfKind, getLogs, simulateProgram } from '../../support/run.ts'

/** Samples a node's clock every 100 ms. */
function sampleClock(plan: Partial<Plan>, node = 'n1'): string[] {
  const main = (self: Node) => self.every(100, () => self.log(new Date(self.now()).toISOString()))
  return getLogs(simulateProgram(main, { until: 350, ...plan }), node)
}

describe('a node’s clock', () => {
  it('starts at 2026-01-01 and follows simulated time', () => {
    expect(sampleClock({})).toEqual([
      '2026-01-01T00:00:00.100Z',
      '2026-01-01T00:00:00.200Z',
      '2026-01-01T00:00:00.300Z',
    ])
  })

  it('can be skewed independently of other nodes', () => {
    const plan = { skew: { n1: -100 } }
    expect([sampleClock(plan)[0], sampleClock(plan, 'n2')[0]]).toEqual([
      '2026-01-01T00:00:00.000Z',
      '2026-01-01T00:00:00.100Z',
    ])
  })

  it('can step backward, which the trace records', () => {
    const faults: Plan['faults'] = [{ kind: 'clock-step', node: 'n1', at: 150, stepMs: -1000 }]
    expect(sampleClock({ faults })).toEqual([
      '2026-01-01T00:00:00.100Z',
      '2025-12-31T23:59:59.200Z',
      '2025-12-31T23:59:59.300Z',
    ])
    const run = simulateProgram(() => {}, { faults })
    expect(eventsOfKind(run, 'clock')).toMatchObject([{ at: 150, node: 'n1', stepMs: -1000 }])
  })

  it('does not affect timers when stepped or skewed', () => {
    const main = (node: Node) => node.every(100, () => node.send('n2', { type: 'note' }))
    const getSendTimes = (plan: Partial<Plan>) =>
      eventsOfKind(simulateProgram(main, { nodes: ['n1', 'n2'], until: 450, ...plan }), 'send').map(
        ({ at }) => at,
      )
    const faults: Plan['faults'] = [{ kind: 'clock-step', node: 'n1', at: 150, stepMs: 5000 }]
    expect(getSendTimes({ skew: { n1: 777 }, faults })).toEqual(getSendTimes({}))
  })

  it('returns whole milliseconds', () => {
    const main = (node: Node) => {
      node.on('note', () => node.log(node.now() % 1))
      node.send('n2', { type: 'note' })
    }
    const run = simulateProgram(main, { latency: { kind: 'constant', ms: 1.234 } })
    expect(getLogs(run, 'n2')).toEqual(['0', '0'])
  })
})
