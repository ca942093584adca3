import { expect, it } from 'vitest'
import { sum } from '../../../lib/common/collections.ts'
import { times } from '../../../lib/rules/scenarios/sampling.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import forwardOnce from '../../../solutions/2-gossip-protocol/1-gossip-fanout/solution.ts'
import pushPull from '../../../solutions/2-gossip-protocol/3-gossip-timer/references/push-pull.ts'
import push from '../../../solutions/2-gossip-protocol/5-tuning/references/periodic.ts'
import { simulateRounds } from './simulate-rounds.ts'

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
