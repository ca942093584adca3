import {
  activePartitionAt,
  type CoverageGoal,
  findPartitions,
  getRemovalsByValue,
  getReplicaHistory,
  isAcknowledged,
  type Run,
  type Scenario,
} from '#checks'
import {
  buildIsolatedPlan,
  buildReplicaPlan,
  buildScriptPlan,
  convergeWithinMs,
  edgeCaseValues,
  isolateNode,
  replicaIds as nodes,
  elementsObserver as observe,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaCaps,
  replicaLossRate,
  replyWithinMs,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Body, PartitionLinks, PlanDraft, Value } from '#trace'
import { inFlightWritesScenario, messageLossGoal } from '../../shared-scenarios.ts'
import { searchScenario, staleAckScenario } from '../../shared-schedules.ts'
import { contract, workload } from './bounds.ts'
import { added, anyHistory, everyHistory, longest, merged, removed } from './scenarios/histories.ts'
import { schedules } from './scenarios/schedules.ts'
import { script } from './scenarios/talk.ts'

const shared = { contract, observe }

/** The removals that clients had acknowledged, by key. */
function acknowledgedRemovals(run: Run) {
  return [...getRemovalsByValue(run, workload)].flatMap(([key, removals]) =>
    removals.filter(isAcknowledged).map((removal) => ({ key, removal })),
  )
}

const removedInCut: CoverageGoal = {
  name: 'an element is removed at one node while another, that is cut off from it, still shows it',
  isMet(run) {
    const knowing = getReplicaHistory(run)
    return acknowledgedRemovals(run).some(({ key, removal: { node, reply, invokedAt, sent } }) => {
      const cut = activePartitionAt(findPartitions(run), invokedAt)
      const [arrival] = sent.deliveries
      return nodes.some(
        (other) =>
          cut?.links.has(`${node}>${other}`) === true &&
          reply !== undefined &&
          arrival !== undefined &&
          knowing.hadValue(other, key, arrival),
      )
    })
  },
}

const removedElsewhere: CoverageGoal = {
  name: 'an element is removed at another node than it was added at',
  isMet: (run) =>
    acknowledgedRemovals(run).some(({ key, removal }) =>
      run.index.operations.some(
        ({ request, node }) =>
          request.type === 'add' && JSON.stringify(request.element) === key && node !== removal.node,
      ),
    ),
}

/** An update for each value, at a node drawn for it. */
const updating =
  (bodyOf: (value: Value, index: number) => Body) =>
  (random: Rng, values: Value[], from: number, to: number, at: readonly string[] = nodes): TimedRequest[] =>
    values.map((value, index) => ({
      at: randInt(random, from, to),
      node: pickRandom(random, at),
      body: bodyOf(value, index),
    }))

/** Two of three by an add, every third by a merge. */
const adds = updating((value, index) => (index % 3 === 2 ? merged([value], []) : added(value)))

/** Three of four by a remove; a merge brings the tombstone alone. */
const removes = updating((value, index) => (index % 4 === 3 ? merged([], [value]) : removed(value)))

/** By then what was added first is everywhere. */
const spreadAt = 1000 + convergeWithinMs
const cutMs = 8000

/**
 * Sixteen elements are everywhere. Then a cut of eight seconds, in which each side removes five, one of them the same,
 * and adds again what the other has removed, and two elements of its own. After the heal clients have said all, but
 * for what `after` says.
 */
function cutPlan(
  random: Rng,
  name: string,
  linksOf: (order: string[]) => PartitionLinks,
  after?: (values: Value[]) => TimedRequest[],
): PlanDraft {
  const from = spreadAt + randInt(random, 0, 299)
  const to = from + cutMs
  const order = toShuffled(random, nodes)
  const sides = [order.slice(0, 2), order.slice(2)] as const
  const values = randomDistinctValues(random, 20)
  const [common, one, other] = [values.slice(0, 16), values.slice(0, 5), values.slice(4, 9)]
  const [early, late] = [from + 100, to - 200]
  return buildReplicaPlan(contract, {
    requests: [
      ...adds(random, common, 50, 900),
      ...removes(random, one, early, early + 2000, sides[0]),
      ...removes(random, other, early, early + 2000, sides[1]),
      ...adds(random, [...other, ...values.slice(16, 18)], early + 2500, late, sides[0]),
      ...adds(random, [...one, ...values.slice(18)], early + 2500, late, sides[1]),
      ...(after?.(values) ?? []).map((request) => ({ ...request, at: to + request.at })),
    ],
    lastAt: after === undefined ? to : to + 600,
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
    plan: (random) => buildIsolatedPlan(everyHistory(random), shared, { caps: replicaCaps, until: 600 }),
  },
  {
    name: 'any-history',
    title:
      'Replicas that are cut off from each other are told to add, remove and merge a few elements, over and over.',
    seeds: 2,
    plan(random) {
      const histories = anyHistory(random)
      const until = longest * replyWithinMs + 200
      return buildIsolatedPlan(histories, shared, { caps: replicaCaps, until })
    },
  },
  {
    name: 'calm',
    title:
      'Five replicas; elements of all sorts are added, and some removed elsewhere; a tombstone comes first; then what is removed is to be removed elsewhere again.',
    seeds: 1,
    plan(random) {
      const values = toShuffled(random, edgeCaseValues)
      const [early = 0, ...others] = randomDistinctValues(random, 5)
      const gone = [...values.slice(0, 4), ...others.slice(0, 2)]
      const [first = '', second = ''] = toShuffled(random, nodes)
      const brought = adds(random, [...values, ...others], 50, 900)
      const removals = removes(random, gone, spreadAt, spreadAt + 200)
      const elsewhere = ({ node }: TimedRequest) =>
        pickRandom(
          random,
          nodes.filter((other) => other !== node),
        )
      const [kept, keptToo] = others.slice(2)
      const allKnowAt = spreadAt + 710 + convergeWithinMs + 100
      return buildReplicaPlan(contract, {
        requests: [
          ...brought,
          ...removals,
          ...adds(random, gone.slice(0, 3), spreadAt + 300, spreadAt + 600),
          { at: spreadAt + 700, node: first, body: merged([], [early]) },
          { at: spreadAt + 710, node: second, body: added(early) },
          // By now all know of it: what one has removed another cannot, but what one has added it can.
          ...removals.map((removal, index) => ({
            at: allKnowAt + 10 * index,
            node: elsewhere(removal),
            body: removed(gone[index] as Value),
          })),
          ...brought.slice(-2).map((add, index) => ({
            at: allKnowAt + 100 + 10 * index,
            node: elsewhere(add),
            body: removed([kept, keptToo][index] as Value),
          })),
        ],
        lastAt: allKnowAt + 110,
      })
    },
    coverageGoals: [removedElsewhere],
  },
  {
    name: 'lossy',
    title:
      'Five replicas add and remove; a fifth of all messages is lost, others come twice, late or out of order.',
    seeds: 2,
    plan(random) {
      const values = randomDistinctValues(random, 32)
      const gone = values.slice(0, 20)
      const [from, to] = [spreadAt, spreadAt + 2000]
      return buildReplicaPlan(contract, {
        requests: [
          ...adds(random, values.slice(0, 27), 50, 900),
          ...removes(random, gone, from, to),
          ...adds(random, [...values.slice(27), ...gone.slice(0, 4)], from, to),
          // However many there are, of no tombstone may be forgotten.
          ...adds(random, gone, to + 300, to + 900),
        ],
        lastAt: to + 900,
        ...{ loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 },
      })
    },
    coverageGoals: [messageLossGoal, removedElsewhere],
  },
  {
    name: 'halves',
    title:
      'Five replicas, cut in two for eight seconds; each side removes, and adds what the other has removed.',
    seeds: 2,
    plan: (random) => cutPlan(random, 'halves', partitionInHalf),
    coverageGoals: [removedInCut],
  },
  {
    name: 'alone',
    title:
      'Two of five replicas are cut off, from all others and from each other; clients go on after the heal.',
    seeds: 1,
    plan: (random) =>
      cutPlan(
        random,
        'alone',
        (order) => order.slice(0, 2).flatMap((node) => isolateNode(order, node)),
        (values) => [
          { at: 100, node: 'n1', body: added(values[0] as Value) },
          { at: 200, node: 'n2', body: removed(values[12] as Value) },
          { at: 300, node: 'n3', body: merged([values[13] as Value], [values[14] as Value]) },
        ],
      ),
    coverageGoals: [removedInCut],
  },
  inFlightWritesScenario(({ nodes, writes, lastAt }) => {
    const requests = writes.map(({ at, node, value, replaces }) => ({
      at,
      node,
      body: replaces === undefined ? added(value) : removed(replaces),
    }))
    return buildReplicaPlan(contract, { nodes, requests, lastAt })
  }),
  staleAckScenario(schedules, added),
  searchScenario(schedules),
]
