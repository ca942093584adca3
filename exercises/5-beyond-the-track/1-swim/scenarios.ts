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
import { backWithinMs, contract, droppedWithinMs, observe, suspicionMs } from './bounds.ts'

/** A run that ends just after every node was asked for its list, at `readAt`. */
export function group(size: number, readAt: number, faults: Fault[]): PlanDraft {
  const nodes = nodeIds(size)
  return buildPeriodicPlan(nodes, readAllNodes(readAt, nodes, 'members'), {
    latency: { kind: 'uniform', min: 10, max: 50 },
    chart: { kind: 'members' },
    ...{ contract, observe, faults, until: readAt + 200 },
  })
}

const stallMs = 4000
/** By then a suspicion that began in a stall has run out. */
const stallOverMs = stallMs + suspicionMs + 1000

export const scenarios: Scenario[] = [
  { name: 'calm', title: '20 nodes, and nothing fails.', seeds: 1, plan: () => group(20, 15_000, []) },
  {
    name: 'bad-link',
    title: "Eight nodes, two of which can't hear each other.",
    seeds: 2,
    plan(random) {
      const order = toShuffled(random, nodeIds(8))
      const links = partitionBetween(order.slice(0, 1), order.slice(1, 2))
      // That neither pings the other in both runs has a chance of (6/7)^116, about 2·10⁻⁸.
      return group(8, 30_000, [{ kind: 'partition', name: 'one link', from: 0, to: 31_000, links }])
    },
  },
  {
    name: 'stall',
    title: 'Twelve nodes; one stalls for 4 s, later another.',
    seeds: 2,
    plan(random) {
      const first = randInt(random, 2000, 3000)
      const stalls = toShuffled(random, nodeIds(12))
        .slice(0, 2)
        .map((node, place): Fault => {
          const from = first + place * stallOverMs
          return { kind: 'pause', node, from, to: from + stallMs }
        })
      return group(12, first + 2 * stallOverMs, stalls)
    },
  },
  {
    name: 'join',
    title: 'Eight nodes; one is down from the start and joins at 25 s.',
    seeds: 1,
    plan(random) {
      const restartAt = 25_000
      return group(8, restartAt + backWithinMs, [
        { kind: 'crash', node: pickRandom(random, nodeIds(8)), at: 0, restartAt },
      ])
    },
  },
  {
    name: 'lossy',
    title: 'Twelve nodes; 5 % of messages are lost, and one node crashes.',
    seeds: 2,
    plan(random) {
      const at = randInt(random, 2000, 5000)
      return {
        ...group(12, at + droppedWithinMs, [{ kind: 'crash', node: pickRandom(random, nodeIds(12)), at }]),
        loss: 0.05,
      }
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'crash',
    title: '20 nodes; one crashes and is back 35 s later.',
    seeds: 2,
    plan(random) {
      const at = randInt(random, 2000, 6000)
      const restartAt = at + 35_000
      return group(20, restartAt + backWithinMs, [
        { kind: 'crash', node: pickRandom(random, nodeIds(20)), at, restartAt },
      ])
    },
  },
]
