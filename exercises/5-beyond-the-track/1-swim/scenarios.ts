import type { Scenario } from '#checks'
import {
  buildPeriodicPlan,
  nodeIds,
  partitionBetween,
  pickRandom,
  randInt,
  readAllNodes,
  toShuffled,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract, dropWithinMs, observe, rejoinWithinMs, suspicionMs } from './bounds.ts'

/** Reads every node's membership list at `readAt`, then ends the run. */
export function buildClusterPlan(size: number, readAt: number, faults: Fault[]): PlanDraft {
  const nodes = nodeIds(size)
  return buildPeriodicPlan(nodes, readAllNodes(readAt, nodes, 'members'), {
    latency: { kind: 'uniform', min: 10, max: 50 },
    chart: { kind: 'members' },
    contract,
    observe,
    faults,
    until: readAt + 200,
  })
}

const stallMs = 4000
/** Long enough for any suspicion caused by a stall to time out. */
const stallSpacingMs = stallMs + suspicionMs + 1000

export const scenarios: Scenario[] = [
  { name: 'calm', title: '20 nodes, no faults.', seeds: 1, plan: () => buildClusterPlan(20, 15_000, []) },
  {
    name: 'bad-link',
    title: 'Eight nodes with one broken link.',
    seeds: 2,
    plan(rng) {
      const order = toShuffled(rng, nodeIds(8))
      const links = partitionBetween(order.slice(0, 1), order.slice(1, 2))
      // The probability that no ping uses this link in either run is (6/7)^116, about 2·10⁻⁸.
      return buildClusterPlan(8, 30_000, [
        { kind: 'partition', name: 'one link', from: 0, to: 31_000, links },
      ])
    },
  },
  {
    name: 'stall',
    title: 'Twelve nodes; two stall for 4 s each, at different times.',
    seeds: 2,
    plan(rng) {
      const first = randInt(rng, 2000, 3000)
      const stalls = toShuffled(rng, nodeIds(12))
        .slice(0, 2)
        .map((node, index): Fault => {
          const from = first + index * stallSpacingMs
          return { kind: 'pause', node, from, to: from + stallMs }
        })
      return buildClusterPlan(12, first + 2 * stallSpacingMs, stalls)
    },
  },
  {
    name: 'join',
    title: 'Eight nodes; one is down from the start and joins at 25 s.',
    seeds: 1,
    plan(rng) {
      const restartAt = 25_000
      return buildClusterPlan(8, restartAt + rejoinWithinMs, [
        { kind: 'crash', node: pickRandom(rng, nodeIds(8)), at: 0, restartAt },
      ])
    },
  },
  {
    name: 'lossy',
    title: 'Twelve nodes with 5% message loss; one crashes.',
    seeds: 2,
    plan(rng) {
      const at = randInt(rng, 2000, 5000)
      return {
        ...buildClusterPlan(12, at + dropWithinMs, [
          { kind: 'crash', node: pickRandom(rng, nodeIds(12)), at },
        ]),
        loss: 0.05,
      }
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'crash',
    title: '20 nodes; one crashes and restarts 35 s later.',
    seeds: 2,
    plan(rng) {
      const at = randInt(rng, 2000, 6000)
      const restartAt = at + 35_000
      return buildClusterPlan(20, restartAt + rejoinWithinMs, [
        { kind: 'crash', node: pickRandom(rng, nodeIds(20)), at, restartAt },
      ])
    },
  },
]
