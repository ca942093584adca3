import type { Scenario } from '#checks'
import {
  buildIsolatedPlan,
  buildReplicaPlan,
  buildScriptPlan,
  edgeCaseValues,
  evenlySpacedTimes,
  generatedSetScenarios,
  replicaIds as nodes,
  elementsObserver as observe,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaCaps,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { PlanDraft, Value } from '#trace'
import {
  divergenceGoal,
  inFlightWritesScenario,
  lossyNetwork,
  messageLossGoal,
} from '../../shared-scenarios.ts'
import { searchScenario, staleAckScenario } from '../../shared-schedules.ts'
import { contract } from './bounds.ts'
import {
  addRequest,
  buildPermutedHistories,
  buildStateTransferHistories,
  durationsMs,
  mergeRequest,
} from './scenarios/histories.ts'
import { schedules } from './scenarios/schedules.ts'
import { script } from './scenarios/script.ts'

const planBase = { contract, observe }

/** Writes the values at random times and nodes, alternating between adding one and merging two. */
function randomWrites(
  rng: Rng,
  values: Value[],
  from: number,
  to: number,
  targets: readonly string[] = nodes,
): TimedRequest[] {
  const requests: TimedRequest[] = []
  const remaining = [...values]
  while (remaining.length > 0) {
    const body =
      requests.length % 2 === 0
        ? addRequest(remaining.shift() as Value)
        : mergeRequest(remaining.splice(0, 2))
    requests.push({ at: randInt(rng, from, to), node: pickRandom(rng, targets), body })
  }
  return requests
}

const partitionMs = 8000

/** Writes arrive faster than the minimum round trip of 10 ms, so some arrive while an ack is pending. */
const burst = { from: 50, to: 1550, everyMs: 9 }

/** Large enough to catch programs that gossip only their few newest elements. */
const bulkMergeSize = 15

/**
 * Writes before and during a partition. The first two nodes receive as many elements as the other
 * three, so comparing set sizes can't detect that they diverged.
 */
function buildPartitionPlan(rng: Rng): PlanDraft {
  const from = 1000 + randInt(rng, 0, 299)
  const to = from + partitionMs
  const order = toShuffled(rng, nodes)
  const values = randomDistinctValues(rng, 18)
  const sides = [order.slice(0, 2), order.slice(2)]
  return buildReplicaPlan(contract, {
    requests: [
      ...randomWrites(rng, values.slice(0, 6), 50, 900),
      ...randomWrites(rng, values.slice(6, 12), from + 100, to - 200, sides[0]),
      ...randomWrites(rng, values.slice(12, 18), from + 100, to - 200, sides[1]),
      ...sides.map((side) => ({
        at: randInt(rng, from + 100, to - 200),
        node: pickRandom(rng, side),
        body: mergeRequest(randomDistinctValues(rng, bulkMergeSize)),
      })),
    ],
    lastUpdateAt: to,
    faults: [{ kind: 'partition', name: 'halves', from, to, links: partitionInHalf(order) }],
  })
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node and one client.',
    seeds: 1,
    plan: () => buildScriptPlan(script, planBase),
  },
  {
    name: 'orders',
    title: 'Isolated replicas receive the same updates in every order, with and without duplicates.',
    seeds: 1,
    plan(rng) {
      const histories = buildPermutedHistories(rng)
      return buildIsolatedPlan(histories, planBase, { caps: replicaCaps, until: durationsMs.orders })
    },
  },
  {
    name: 'handed-on',
    title: 'Clients copy state between isolated replicas in different orders.',
    seeds: 2,
    plan(rng) {
      const histories = buildStateTransferHistories(rng)
      return buildIsolatedPlan(histories, planBase, { caps: replicaCaps, until: durationsMs.stateTransfer })
    },
  },
  {
    name: 'calm',
    title:
      'Five replicas receive edge-case elements, some twice. Later writes differ from earlier ones only in type.',
    seeds: 1,
    plan(rng) {
      // Catches programs that track their peers' elements as strings: after 1 has spread, they never send "1".
      const [addedAsNumber = 0, addedAsString = 0] = randomDistinctValues(rng, 2)
      const lateWriteAt = 7000
      return buildReplicaPlan(contract, {
        requests: [
          ...randomWrites(
            rng,
            toShuffled(rng, [...edgeCaseValues, addedAsNumber, String(addedAsString)]),
            50,
            900,
          ),
          ...randomWrites(rng, toShuffled(rng, edgeCaseValues).slice(0, 4), 50, 900),
          { at: lateWriteAt, node: pickRandom(rng, nodes), body: mergeRequest([String(addedAsNumber)]) },
          { at: lateWriteAt, node: pickRandom(rng, nodes), body: addRequest(addedAsString) },
        ],
        lastUpdateAt: lateWriteAt,
      })
    },
  },
  {
    name: 'busy',
    title: 'Five replicas; one receives an element every 9 ms for 1.5 s.',
    seeds: 1,
    plan(rng) {
      const node = pickRandom(rng, nodes)
      const times = evenlySpacedTimes(burst)
      const values = randomDistinctValues(rng, times.length)
      const requests = times.map((at, index) => ({ at, node, body: addRequest(values[index] as Value) }))
      return buildReplicaPlan(contract, { requests, lastUpdateAt: burst.to })
    },
  },
  {
    name: 'lossy',
    title: 'Five replicas with 20% message loss, duplication and reordering.',
    seeds: 1,
    plan: (rng) =>
      buildReplicaPlan(contract, {
        requests: randomWrites(rng, randomDistinctValues(rng, 20), 50, 3000),
        lastUpdateAt: 3000,
        ...lossyNetwork,
      }),
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'halves',
    title: 'Five replicas, partitioned for 8 s; both sides receive the same number of elements.',
    seeds: 1,
    plan: buildPartitionPlan,
    coverageGoals: [divergenceGoal],
  },
  inFlightWritesScenario(({ nodes, writes, lastAt }) => {
    const requests = writes.map(({ at, node, value }) => ({ at, node, body: addRequest(value) }))
    return buildReplicaPlan(contract, { nodes, requests, lastUpdateAt: lastAt })
  }),
  staleAckScenario(schedules, addRequest),
  ...generatedSetScenarios({
    contract,
    canRemove: false,
    buildRequest: (_, element, rng) => (rng() < 0.3 ? mergeRequest([element]) : addRequest(element)),
  }),
  searchScenario(schedules),
]
