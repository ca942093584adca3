import type { Scenario } from '#checks'
import { nodeIds, partitionBetween, pickRandom, type Rng, randInt } from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract, thresholds } from './bounds.ts'

/** Polls every node, cycling through the thresholds. Small clusters are polled more often for a smoother chart. */
function buildPolledPlan(size: number, until: number, faults: Fault[], model?: string): PlanDraft {
  const rounds = thresholds.map((threshold) => [{ type: 'suspicion', threshold, ...(model && { model }) }])
  return {
    nodes: nodeIds(size),
    latency: { kind: 'uniform', min: 10, max: 50 },
    operations: [],
    polls: [{ from: 250, everyMs: size <= 3 ? 700 : 2500, rounds }],
    chart: { kind: 'levels', field: 'phi', lines: thresholds },
    contract,
    faults,
    until,
  }
}

/** `settleMs` must be long enough to collect five gaps, both before the crash and after the restart. */
function buildOutagePlan(rng: Rng, size: number, settleMs: number): PlanDraft {
  const at = settleMs + randInt(rng, 0, 3000)
  const restartAt = at + 25_000
  return buildPolledPlan(size, restartAt + settleMs, [
    { kind: 'crash', node: pickRandom(rng, nodeIds(size)), at, restartAt },
  ])
}

export const scenarios: Scenario[] = [
  {
    name: 'pair',
    title: 'Two nodes; one crashes for 25 s.',
    seeds: 1,
    plan: (rng) => buildOutagePlan(rng, 2, 12_000),
  },
  {
    name: 'far',
    title: 'Three nodes; n3, whose heartbeats reach n2 only through n1, crashes permanently.',
    seeds: 1,
    plan: (rng) =>
      buildPolledPlan(3, 90_000, [
        { kind: 'crash', node: 'n3', at: randInt(rng, 36_000, 40_000) },
        { kind: 'partition', name: 'n2-n3', from: 0, to: 90_000, links: partitionBetween(['n2'], ['n3']) },
      ]),
  },
  {
    name: 'clock',
    title: "Four nodes; one node's clock jumps ahead by a minute.",
    seeds: 1,
    plan: (rng) =>
      buildPolledPlan(4, 35_000, [
        {
          kind: 'clock-step',
          node: pickRandom(rng, nodeIds(4)),
          at: randInt(rng, 20_000, 25_000),
          stepMs: 60_000,
        },
      ]),
  },
  { name: 'calm', title: 'Eight nodes, no faults.', seeds: 1, plan: () => buildPolledPlan(8, 60_000, []) },
  {
    name: 'crash',
    title: 'Eight nodes; one crashes for 25 s.',
    seeds: 1,
    plan: (rng) => buildOutagePlan(rng, 8, 20_000),
  },
  {
    name: 'lossy',
    title: 'Eight nodes with 60% message loss after 35 s.',
    seeds: 1,
    plan: () => buildPolledPlan(8, 70_000, [{ kind: 'loss', from: 35_000, to: 70_000, probability: 0.6 }]),
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'normal',
    title: 'Three nodes using the normal model; one crashes.',
    seeds: 1,
    plan: (rng) =>
      buildPolledPlan(3, 40_000, [{ kind: 'crash', node: 'n3', at: randInt(rng, 24_000, 27_000) }], 'normal'),
  },
]
