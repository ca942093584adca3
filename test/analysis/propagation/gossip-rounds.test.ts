import { assert, expect, it } from 'vitest'
import { listRounds, predictReach } from '../../../lib/analysis/propagation/gossip-rounds.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { sampleReach } from '../../../lib/analysis/propagation/sample-reach.ts'
import { sum } from '../../../lib/common/collections.ts'
import { times } from '../../../lib/rules/scenarios/sampling.ts'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import forwardOnce from '../../../solutions/2-gossip-protocol/1-gossip-fanout/solution.ts'
import pull from '../../../solutions/2-gossip-protocol/3-gossip-timer/references/pull.ts'
import pushPull from '../../../solutions/2-gossip-protocol/3-gossip-timer/references/push-pull.ts'
import hybrid from '../../../solutions/2-gossip-protocol/5-tuning/references/hybrid.ts'
import push from '../../../solutions/2-gossip-protocol/5-tuning/references/periodic.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

function simulateRounds(main: unknown, plan: Partial<Plan>) {
  const { trace } = simulateProgram(main as ProgramMain, {
    nodes: nodeIds(16),
    operations: [broadcast(150, 'n3', 1001)],
    startSpreadMs: 100,
    until: 1500,
    ...plan,
  })
  const network = buildNetworkView(trace)
  const [value] = network.propagation.values
  assert(value)
  const reach = predictReach(network, value)?.reach
  return listRounds(network, value).map(({ arrivals }, round) => ({ arrivals, predicted: reach?.[round] }))
}

it.each<[string, unknown, Partial<Plan>]>([
  ['independent phases', push, {}],
  ['independent phases and a long latency', push, { latency: { kind: 'constant', ms: 100 } }],
  ['push-pull and loss', pushPull, { loss: 0.1 }],
  ['lockstep and loss', push, { startSpreadMs: 0, loss: 0.2 }],
  [
    'lockstep and a long latency',
    push,
    { startSpreadMs: 0, latency: { kind: 'uniform', min: 40, max: 140 } },
  ],
  [
    'forwarding once and a random latency',
    forwardOnce,
    {
      contract: { broadcast: { message: 'value' }, read: {}, configure: { fanout: 'integer' } },
      latency: { kind: 'exponential', mean: 20 },
    },
  ],
])('predicts the mean reach of simulated runs after three rounds, with %s', (_, main, plan) => {
  const runs = times(30, (seed) => simulateRounds(main, { ...plan, seed }).slice(0, 4))
  const reached = sum(runs.flat().map(({ arrivals }) => arrivals.length)) / runs.length
  const predicted = sum(runs.map((rounds) => Number(rounds.at(-1)?.predicted))) / runs.length
  // A run differs from its prediction by up to about 2 nodes, so this is about three standard errors.
  expect(Math.abs(predicted - reached)).toBeLessThan(1)
})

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
