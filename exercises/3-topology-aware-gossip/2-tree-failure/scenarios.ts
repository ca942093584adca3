import type { Scenario, ScriptStep } from '#checks'
import {
  buildStorageScript,
  nodeIds,
  pickRandom,
  type Rng,
  randomDistinctValues,
  toShuffled,
} from '#scenarios'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { contract } from './bounds.ts'
import {
  buildBroadcasts,
  buildFailurePlan,
  type FailureWorkload,
  randomMultipleOf10,
} from './scenarios/failure-plan.ts'
import { generatedScenarios } from './scenarios/generated.ts'

const expectZeroCounters: ScriptStep[] = [
  {
    request: { type: 'check_acks' },
    expect: { type: 'check_acks_ok', pending: 0, timed_out: 0, direct_sent: 0 },
  },
  {
    request: { type: 'failure_stats' },
    expect: { type: 'failure_stats_ok', total_failures: 0, direct_deliveries: 0 },
  },
  { request: { type: 'tree_info' }, expect: { type: 'tree_info_ok', neighbors: [], message_count: 0 } },
]

export const script: ScriptStep[] = [...expectZeroCounters, ...buildStorageScript(0), ...expectZeroCounters]

/** With ten nodes and at most eight neighbors each, every tree has an internal node besides the root. */
const smallCluster = 10
const largeCluster = 15

type WorkloadBuilder = (rng: Rng, others: string[], victim: string) => FailureWorkload

function defineScenario(
  name: string,
  title: string,
  seeds: number,
  size: number,
  buildWorkload: WorkloadBuilder,
): Scenario {
  return {
    name,
    title,
    seeds,
    plan(rng, seed) {
      const nodes = nodeIds(size)
      // Seeds are consecutive, so n runs make each of n nodes the victim once.
      const victim = nodes[seed % size] as string
      const others = toShuffled(rng, nodes).filter((node) => node !== victim)
      return buildFailurePlan(rng, nodes, buildWorkload(rng, others, victim))
    },
  }
}

export const scenarios: Scenario[] = [
  singleNodeScenario(script, contract),
  defineScenario('pair', 'Two nodes. One is down, and clients use the other.', 1, 2, (rng) => {
    const [value, second] = randomDistinctValues(rng, 2)
    return {
      broadcasts: buildBroadcasts(
        [1100, 'n1', value],
        // Successive `check_acks` calls see this value at ages 483 ms and 983 ms.
        [1120, 'n1', second],
        [1300, 'n1', String(value)],
        [1340, 'n1', value],
        [1400, 'n1', 'toString'],
        [1420, 'n1', String(second)],
      ),
      faults: [{ kind: 'crash', node: 'n2', at: 1050 }],
      lingerMs: 2500,
    }
  }),
  defineScenario(
    'no-faults',
    '15 nodes and no faults. Broadcasts from many nodes include edge-case values and a duplicate.',
    2,
    largeCluster,
    (rng, origins) => {
      const [a, b, c, d] = randomDistinctValues(rng, 4)
      return {
        broadcasts: buildBroadcasts(
          [1100, origins[0], a],
          [1110, origins[1], b],
          [1400, origins[2], String(a)],
          [1550, origins[3], '__proto__'],
          [1570, origins[3], 'constructor'],
          [1580, origins[4], c],
          [1590, origins[5], d],
          // A duplicate, after every node has the value.
          [2000, origins[6], a],
        ),
        lingerMs: 2000,
      }
    },
  ),
  defineScenario(
    'hiccup',
    'Ten nodes. One pauses for 150 ms, which is too short to cause a timeout.',
    2,
    smallCluster,
    (rng, others, victim) => {
      const values = randomDistinctValues(rng, 3)
      return {
        broadcasts: buildBroadcasts(
          [1510, others[0], values[0]],
          [1560, others[1], values[1]],
          [1570, others[2], values[2]],
        ),
        faults: [{ kind: 'pause', node: victim, from: 1500, to: 1650 }],
        lingerMs: 2000,
      }
    },
  ),
  defineScenario(
    'one-dies',
    'Ten nodes. One crashes while a value is in flight, and more broadcasts follow.',
    smallCluster,
    smallCluster,
    (rng, others, victim) => {
      const [a, b, c, d, e, f, g] = randomDistinctValues(rng, 7)
      const at = 2000 + randomMultipleOf10(rng, 0, 490)
      return {
        broadcasts: buildBroadcasts(
          [1100, others[0], a],
          [at - randomMultipleOf10(rng, 10, 40), others[1], b],
          [at + 300, others[2], c],
          [at + 310, others[2], String(c)],
          // The fallback's cost depends on the origin's position relative to the victim, so vary the origin.
          [at + 600, others[4], e],
          [at + 700, others[5], f],
          [at + 800, others[6], g],
          [at + 900, others[3], d],
        ),
        faults: [{ kind: 'crash', node: victim, at: at + 5 }],
      }
    },
  ),
  defineScenario(
    'dies-after-ack',
    'Ten nodes. One acks a value and crashes before sending anything else.',
    smallCluster,
    smallCluster,
    (rng, others, victim) => {
      const [a, b, c] = randomDistinctValues(rng, 3)
      return {
        broadcasts: buildBroadcasts(
          [1100, others[0], a],
          [2000 + randomMultipleOf10(rng, 0, 490), others[1], b],
          [3000 + randomMultipleOf10(rng, 0, 490), others[2], c],
        ),
        faults: [{ kind: 'crash-after-sending', node: victim, type: 'broadcast_ack', from: 1900 }],
      }
    },
  ),
  defineScenario(
    'slow',
    'Ten nodes. One pauses for 1.8 s and then resumes.',
    4,
    smallCluster,
    (rng, others, victim) => {
      const [a, b, c] = randomDistinctValues(rng, 3)
      return {
        broadcasts: buildBroadcasts(
          [2000 + randomMultipleOf10(rng, 20, 200), others[0], a],
          [2000 + randomMultipleOf10(rng, 220, 400), others[1], b],
          [4500, others[2], c],
        ),
        faults: [{ kind: 'pause', node: victim, from: 2000, to: 3800 }],
        lingerMs: 2500,
      }
    },
  ),
  defineScenario(
    'comes-back',
    'Ten nodes. One crashes and restarts 2 s later with empty state.',
    2,
    smallCluster,
    (rng, others, victim) => {
      const [a, b, c, d, e] = randomDistinctValues(rng, 5)
      return {
        broadcasts: buildBroadcasts(
          [1100, others[0], a],
          [2400, others[1], b],
          [5500, pickRandom(rng, others), c],
          [5600, victim, d],
          [5700, pickRandom(rng, others), e],
        ),
        faults: [{ kind: 'crash', node: victim, at: 2205, restartAt: 4205 }],
        lingerMs: 3000,
      }
    },
  ),
  ...generatedScenarios,
]
