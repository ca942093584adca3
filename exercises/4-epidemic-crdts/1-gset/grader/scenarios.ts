import {
  type ClientRequest,
  convergeWithinMs,
  definePlans,
  evenlySpacedTimes,
  generatedSetScenarios,
  type HistoryRequest,
  isolatedSetup,
  replicaIds as nodes,
  partition,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaDefaults,
  type Scenario,
  toShuffled,
  twoReplicaScenarios,
} from '#scenarios'
import type { Body, Value } from '#trace'
import { lastMergeScenario } from '../../../shared/last-merge.ts'
import { divergenceGoal, lossyNetwork, messageLossGoal } from '../../../shared/scenarios.ts'
import {
  addRequest as add,
  afterDeadline,
  createSetLimitRuns,
  inEveryOrder,
  readAfterEach,
} from '../../../shared/sets.ts'
import { staleAckScenario } from '../../../shared/stale-ack.ts'
import { contract } from './checks.ts'

const plan = definePlans({ ...replicaDefaults, contract })

export const merge = (elements: Value[]): Body => ({ type: 'merge', elements })

const script = [
  merge([]),
  add('x'),
  add('a'),
  merge(['a', 'b', 7]),
  add('x'),
  merge(['b', 7, 8]),
  merge(['a', 8]),
  merge(['e', 'e', 'a']),
  add(9),
  merge([]),
]

export const sampleSets = { A: [1, 2], B: [2, 3], C: [4] }

const mergeA = { body: merge(sampleSets.A) }
const mergeB = { body: merge(sampleSets.B) }
const mergeC = { body: merge(sampleSets.C) }

/** One history for each of n1 to n6. n5 merges n6's state, late enough for a slow n6 to have finished its merges. */
const lawHistories: HistoryRequest[][] = [
  [mergeA, mergeB],
  [mergeB, mergeA],
  [mergeA, mergeB, mergeB],
  [mergeA, mergeB, mergeC],
  [
    mergeA,
    { body: { type: 'read' }, replicaIndex: 5, at: 400 },
    { body: { type: 'merge' }, copies: { elements: 'elements' }, at: 400 },
  ],
  [mergeB, mergeC],
]

/** Writes the values at random times and nodes, alternating between adding one and merging two. */
function drawWrites(rng: Rng, values: Value[], from: number, to: number, targets = nodes) {
  const requests: ClientRequest[] = []
  const remaining = [...values]
  while (remaining.length > 0) {
    const body = requests.length % 2 === 0 ? add(remaining.shift() as Value) : merge(remaining.splice(0, 2))
    requests.push({ at: randInt(rng, from, to), node: pickRandom(rng, targets), body })
  }
  return requests
}

export const scenarios: Scenario[] = [
  { name: 'script', title: 'One node and one client.', plan: () => plan(readAfterEach(script)) },
  {
    name: 'permutations',
    title: 'Isolated replicas receive the same updates in every order, some with duplicates.',
    plan: (rng) => plan(inEveryOrder(rng, [add('a'), merge([7]), merge([7, 'c']), merge([9, 'a'])])),
  },
  {
    name: 'merge-laws',
    title: 'Isolated replicas merge three sets in different orders and groupings.',
    plan: () => plan(isolatedSetup(lawHistories, 900)),
  },
  {
    name: 'fault-free',
    title: 'Five replicas receive a few elements, some of them twice.',
    plan(rng) {
      const values = [...randomDistinctValues(rng, 6), 'a', 'b', 'c']
      const repeated = toShuffled(rng, values).slice(0, 4)
      const requests = [...drawWrites(rng, values, 50, 900), ...drawWrites(rng, repeated, 50, 900)]
      return plan({ requests, readAt: afterDeadline(900) })
    },
  },
  {
    name: 'write-burst',
    title: 'Five replicas; one receives an element every 9 ms for 1.5 s.',
    // Writes arrive faster than the minimum round trip of 10 ms, so some arrive while an ack is pending.
    plan(rng) {
      const node = pickRandom(rng, nodes)
      const times = evenlySpacedTimes({ from: 50, to: 1550, everyMs: 9 })
      const values = randomDistinctValues(rng, times.length)
      const requests = times.map((at, index) => ({ at, node, body: add(values[index] as Value) }))
      return plan({ requests, readAt: afterDeadline(1550) })
    },
  },
  {
    name: 'lossy',
    title: 'Five replicas with 20% message loss, duplication and reordering.',
    coverageGoals: [messageLossGoal],
    plan(rng) {
      const requests = drawWrites(rng, randomDistinctValues(rng, 20), 50, 3000)
      return plan({ ...lossyNetwork, requests, readAt: afterDeadline(3000) })
    },
  },
  {
    name: 'partition',
    title: 'Five replicas, partitioned for 8 s; both sides receive the same number of elements.',
    coverageGoals: [divergenceGoal],
    // The two sides' sets have equal sizes, so comparing sizes can't detect that they diverged.
    plan(rng) {
      const from = randInt(rng, 1000, 1299)
      const to = from + 8000
      const order = toShuffled(rng, nodes)
      const values = randomDistinctValues(rng, 18)
      const sides = [order.slice(0, 2), order.slice(2)]
      const requests = [
        ...drawWrites(rng, values.slice(0, 6), 50, 900),
        ...drawWrites(rng, values.slice(6, 12), from + 100, to - 200, sides[0]),
        ...drawWrites(rng, values.slice(12), from + 100, to - 200, sides[1]),
        // Large merges catch programs that gossip only their few newest elements.
        ...sides.map((side) => ({
          at: randInt(rng, from + 100, to - 200),
          node: pickRandom(rng, side),
          body: merge(randomDistinctValues(rng, 15)),
        })),
      ]
      const faults = [partition('halves', from, to, partitionInHalf(order))]
      return plan({ requests, faults, readAt: afterDeadline(to) })
    },
  },
  ...twoReplicaScenarios('set', ({ nodes, writes }) =>
    plan({ nodes, requests: writes.map(({ at, node, value }) => ({ at, node, body: add(value) })) }),
  ),
  staleAckScenario(contract, add),
  lastMergeScenario(plan, merge([1111, 3333, 4444]), [
    { merge: merge([5555]) },
    // This set has the same size, minimum and maximum as the replica's.
    { merge: merge([1111, 2222, 4444]) },
  ]),
  ...generatedSetScenarios({
    valueDeadlineMs: convergeWithinMs,
    contract,
    canRemove: false,
    buildMerge: merge,
  }),
]

export const limitRuns = createSetLimitRuns(plan, { canRemove: false })
