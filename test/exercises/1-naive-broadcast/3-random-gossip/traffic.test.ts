import { describe, expect, it } from 'vitest'
import {
  limitsForwardRate,
  limitsIdleTraffic,
} from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { evenlySpacedTimes } from '../../../../lib/rules/scenarios/periodic.ts'
import { fullMeshTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** n1 sends its values to `to` at each of `times`. The other nodes only store them. */
const gossipAt =
  (times: number[], to = ['n2', 'n3']) =>
  (node: Node) => {
    const seen = installBroadcastHandlers(node)
    node.on('gossip', ({ messages }) => {
      for (const message of messages) seen.add(message)
    })
    if (node.id !== 'n1') return
    for (const at of times) {
      node.after(at, () => {
        for (const dest of to) node.send(dest, { type: 'gossip', messages: [...seen] })
      })
    }
  }

const plan: Partial<Plan> = {
  topology: fullMeshTopology(3),
  operations: [broadcast(100, 'n1', 42)],
  until: 2000,
}
const range = (from: number, to: number, everyMs: number) => evenlySpacedTimes({ from, to, everyMs })

describe('limitsForwardRate', () => {
  const check = (main: ProgramMain) => applyRule(limitsForwardRate, simulateProgram(main, plan))
  const threePeers = ['n2', 'n3', 'n2']

  it('accepts six rounds of three in one second', () => {
    expect(check(gossipAt(range(200, 1199, 199), threePeers))).toEqual({ kind: 'holds' })
  })

  it('accepts a seventh round exactly one second after the first', () => {
    expect(check(gossipAt([200, 300, 400, 500, 600, 700, 1200], threePeers))).toEqual({ kind: 'holds' })
  })

  it('rejects seven rounds in any sliding window', () => {
    expect(check(gossipAt([350, 450, 550, 650, 750, 850, 1349], threePeers))).toMatchObject({
      reason: 'forward-rate-exceeded',
      at: 1349,
      expected: 18,
      actual: 21,
      steps: [{ at: 350 }, { node: 'n1' }],
    })
  })

  it('ignores replies', () => {
    const main = (node: Node) => {
      node.on('ping', () => ({ type: 'ping_ok' }))
      if (node.id !== 'n1') return
      for (let count = 0; count < 18; count++) void node.rpc('n2', { type: 'ping' })
    }
    expect(check(main)).toEqual({ kind: 'holds' })
  })
})

// The write is at 100 ms, so traffic is measured from 10.1 s to 15.1 s.
describe('limitsIdleTraffic', () => {
  const check = (times: number[]) =>
    applyRule(limitsIdleTraffic, simulateProgram(gossipAt(times, ['n2']), { ...plan, until: 16_000 }))

  it('accepts an average below one message per node per second', () => {
    expect(check(range(10_000, 16_000, 500))).toEqual({ kind: 'holds' })
  })

  it('rejects 10 messages per second among three nodes', () => {
    expect(check(range(10_000, 16_000, 100))).toMatchObject({
      reason: 'idle-traffic',
      actual: expect.closeTo(10 / 3),
      steps: [{ at: 10_100 }, { at: 15_000, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it('ignores messages before the window', () => {
    expect(check(range(100, 10_000, 100))).toEqual({ kind: 'holds' })
  })
})
