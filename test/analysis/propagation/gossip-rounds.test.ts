import { expect, it } from 'vitest'
import { sampleReach } from '../../../lib/analysis/propagation/sample-reach.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import pull from '../../../solutions/2-gossip-protocol/3-gossip-timer/references/pull.ts'
import hybrid from '../../../solutions/2-gossip-protocol/5-tuning/references/hybrid.ts'
import push from '../../../solutions/2-gossip-protocol/5-tuning/references/periodic.ts'
import { simulateRounds } from './simulate-rounds.ts'

it('predicts the exact 84.55% of 25 nodes for forwarding once to two peers other than the sender', () => {
  const latency = { kind: 'constant', ms: 10 } as const
  const rule = { kind: 'once', skipsSender: true } as const
  const reach = sampleReach({ nodes: 25, source: 0, fanout: 2, loss: 0, latency, rule }, 25)
  expect(Number(reach?.at(-1)) / 25).toBeCloseTo(0.8455, 2)
})

it.each<[string, unknown, Partial<Plan>]>([
  ['pull', pull, {}],
  ['a tree beside the gossip', hybrid, {}],
  ['a slow link', push, { links: { 'n1>n2': { kind: 'constant', ms: 500 } } }],
  [
    'messages that arrive exactly on a tick',
    push,
    { startSpreadMs: 0, latency: { kind: 'constant', ms: 100 } },
  ],
])('predicts nothing for %s', (_, main, plan) => {
  expect(simulateRounds(main, plan)[0]).toMatchObject({ predicted: undefined })
})
