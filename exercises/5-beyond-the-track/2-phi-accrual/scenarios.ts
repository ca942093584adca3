import type { Scenario } from '#checks'
import { nodeIds, partitionBetween, pickRandom, type Rng, randInt } from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract, thresholds } from './bounds.ts'

/** Every node is asked again and again, with each threshold in turn. Small clusters are asked often, for the chart. */
function watched(size: number, until: number, faults: Fault[], model?: string): PlanDraft {
  const rounds = thresholds.map((threshold) => [{ type: 'suspicion', threshold, ...(model && { model }) }])
  return {
    nodes: nodeIds(size),
    latency: { kind: 'uniform', min: 10, max: 50 },
    operations: [],
    polls: [{ from: 250, everyMs: size <= 3 ? 700 : 2500, rounds }],
    chart: { kind: 'levels', field: 'phi', lines: thresholds },
    ...{ contract, faults, until },
  }
}

/** Before the crash and after the return there's time for five gaps. */
function outage(random: Rng, size: number, settleMs: number): PlanDraft {
  const at = settleMs + randInt(random, 0, 3000)
  const restartAt = at + 25_000
  return watched(size, restartAt + settleMs, [
    { kind: 'crash', node: pickRandom(random, nodeIds(size)), at, restartAt },
  ])
}

export const scenarios: Scenario[] = [
  {
    name: 'pair',
    title: 'Two nodes; one crashes for 25 s.',
    seeds: 1,
    plan: (random) => outage(random, 2, 12_000),
  },
  {
    name: 'far',
    title: 'Three nodes; n3 crashes for good, and n2 only ever heard of it through n1.',
    seeds: 1,
    plan: (random) =>
      watched(3, 90_000, [
        { kind: 'crash', node: 'n3', at: randInt(random, 36_000, 40_000) },
        { kind: 'partition', name: 'n2-n3', from: 0, to: 90_000, links: partitionBetween(['n2'], ['n3']) },
      ]),
  },
  {
    name: 'clock',
    title: "Four nodes; one node's clock jumps ahead by a minute.",
    seeds: 1,
    plan: (random) =>
      watched(4, 35_000, [
        {
          kind: 'clock-step',
          node: pickRandom(random, nodeIds(4)),
          at: randInt(random, 20_000, 25_000),
          stepMs: 60_000,
        },
      ]),
  },
  { name: 'calm', title: 'Eight nodes, and nothing fails.', seeds: 1, plan: () => watched(8, 60_000, []) },
  {
    name: 'crash',
    title: 'Eight nodes; one crashes for 25 s.',
    seeds: 1,
    plan: (random) => outage(random, 8, 20_000),
  },
  {
    name: 'lossy',
    title: 'Eight nodes; from 35 s on, 60 % of messages are lost.',
    seeds: 1,
    plan: () => watched(8, 70_000, [{ kind: 'loss', from: 35_000, to: 70_000, probability: 0.6 }]),
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'normal',
    title: 'Three nodes, asked for the normal model; one crashes.',
    seeds: 1,
    plan: (random) =>
      watched(3, 40_000, [{ kind: 'crash', node: 'n3', at: randInt(random, 24_000, 27_000) }], 'normal'),
  },
]
