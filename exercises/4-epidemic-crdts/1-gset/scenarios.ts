import type { Scenario } from '#checks'
import {
  buildIsolatedPlan,
  buildReplicaPlan,
  buildScriptPlan,
  edgeCaseValues,
  evenlySpacedTimes,
  isolateNode,
  majoritiesRing,
  replicaIds as nodes,
  elementsObserver as observe,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaCaps,
  replicaLossRate,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { PartitionLinks, PlanDraft, Value } from '#trace'
import { divergenceGoal, inFlightWritesScenario, messageLossGoal } from '../../shared-scenarios.ts'
import { searchScenario, staleAckScenario } from '../../shared-schedules.ts'
import { contract } from './bounds.ts'
import { added, everyHistory, handedOn, isolatedUntil, merged } from './scenarios/histories.ts'
import { schedules } from './scenarios/schedules.ts'
import { script } from './scenarios/talk.ts'

const shared = { contract, observe }

/** Values handed in between two moments, at some of these nodes: one by an add, the next two by a merge, and so on. */
function writes(
  random: Rng,
  values: Value[],
  from: number,
  to: number,
  at: readonly string[] = nodes,
): TimedRequest[] {
  const requests: TimedRequest[] = []
  const left = [...values]
  while (left.length > 0) {
    const body = requests.length % 2 === 0 ? added(left.shift() as Value) : merged(left.splice(0, 2))
    requests.push({ at: randInt(random, from, to), node: pickRandom(random, at), body })
  }
  return requests
}

const cutMs = 8000

/**
 * An answer to a message takes 10 ms at least. Whoever gossips once a second or more often waits for one while an
 * element comes in.
 */
const busy = { from: 50, to: 1550, everyMs: 9 }

/** In a cut somebody on either side merges so many at once: who tells only of the newest few does not tell of all. */
const atOnce = 15

/**
 * Cut for eight seconds, with writes before, meanwhile and, if need be, just after the heal. In a cut the first two of
 * the nodes take as many elements as all others: so where these are a side, both sides hold equally many.
 */
function cutPlan(
  random: Rng,
  name: string,
  linksOf: (order: string[]) => PartitionLinks,
  after = 0,
): PlanDraft {
  const from = 1000 + randInt(random, 0, 299)
  const to = from + cutMs
  const order = toShuffled(random, nodes)
  const values = randomDistinctValues(random, 18 + after)
  const sides = [order.slice(0, 2), order.slice(2)]
  return buildReplicaPlan(contract, {
    requests: [
      ...writes(random, values.slice(0, 6), 50, 900),
      ...writes(random, values.slice(6, 12), from + 100, to - 200, sides[0]),
      ...writes(random, values.slice(12, 18), from + 100, to - 200, sides[1]),
      ...writes(random, values.slice(18), to + 50, to + 300),
      ...sides.map((side) => ({
        at: randInt(random, from + 100, to - 200),
        node: pickRandom(random, side),
        body: merged(randomDistinctValues(random, atOnce)),
      })),
    ],
    lastAt: after === 0 ? to : to + 300,
    faults: [{ kind: 'partition', name, from, to, links: linksOf(order) }],
  })
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node and one client.',
    seeds: 1,
    plan: () => buildScriptPlan(script, shared),
  },
  {
    name: 'orders',
    title:
      'Replicas that are cut off from each other are told the same, in every order and with repetitions.',
    seeds: 1,
    plan(random) {
      const histories = everyHistory(random)
      return buildIsolatedPlan(histories, shared, { caps: replicaCaps, until: isolatedUntil.orders })
    },
  },
  {
    name: 'handed-on',
    title: 'Clients carry what replicas show to others that are cut off from them, in different orders.',
    seeds: 2,
    plan(random) {
      const histories = handedOn(random)
      return buildIsolatedPlan(histories, shared, { caps: replicaCaps, until: isolatedUntil.handedOn })
    },
  },
  {
    name: 'calm',
    title:
      'Five replicas; elements of all sorts, some at two of them; a pause; then a number and a text that look like a text and a number of before.',
    seeds: 1,
    plan(random) {
      // By the pause all know these, and whoever notes as text what others know takes the second for the first.
      const [number = 0, text = 0] = randomDistinctValues(random, 2)
      const pausedAt = 7000
      return buildReplicaPlan(contract, {
        requests: [
          ...writes(random, toShuffled(random, [...edgeCaseValues, number, String(text)]), 50, 900),
          ...writes(random, toShuffled(random, edgeCaseValues).slice(0, 4), 50, 900),
          { at: pausedAt, node: pickRandom(random, nodes), body: merged([String(number)]) },
          { at: pausedAt, node: pickRandom(random, nodes), body: added(text) },
        ],
        lastAt: pausedAt,
      })
    },
  },
  {
    name: 'busy',
    title:
      'Five replicas; one takes an element every 9 ms for a second and a half, and then nobody any more.',
    seeds: 1,
    plan(random) {
      const node = pickRandom(random, nodes)
      const times = evenlySpacedTimes(busy)
      const values = randomDistinctValues(random, times.length)
      const requests = times.map((at, index) => ({ at, node, body: added(values[index] as Value) }))
      return buildReplicaPlan(contract, { requests, lastAt: busy.to })
    },
  },
  {
    name: 'lossy',
    title: 'Five replicas; a fifth of all messages is lost, others come twice, late or out of order.',
    seeds: 2,
    plan: (random) =>
      buildReplicaPlan(contract, {
        requests: writes(random, randomDistinctValues(random, 20), 50, 3000),
        lastAt: 3000,
        ...{ loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 },
      }),
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'halves',
    title: 'Five replicas, cut in two for eight seconds; both sides take equally many elements.',
    seeds: 2,
    plan: (random) => cutPlan(random, 'halves', partitionInHalf),
    coverageGoals: [divergenceGoal],
  },
  {
    name: 'alone',
    title:
      'Five replicas, one of them cut off from the others for eight seconds; all take elements, then and just after.',
    seeds: 1,
    plan: (random) => cutPlan(random, 'alone', (order) => isolateNode(order, order[0] as string), 3),
    coverageGoals: [divergenceGoal],
  },
  {
    name: 'ring',
    title: 'Five replicas; for eight seconds each reaches two others only, and no two the same.',
    seeds: 1,
    plan: (random) => cutPlan(random, 'ring', majoritiesRing),
  },
  inFlightWritesScenario(({ nodes, writes, lastAt }) => {
    const requests = writes.map(({ at, node, value }) => ({ at, node, body: added(value) }))
    return buildReplicaPlan(contract, { nodes, requests, lastAt })
  }),
  staleAckScenario(schedules, added),
  searchScenario(schedules),
]
