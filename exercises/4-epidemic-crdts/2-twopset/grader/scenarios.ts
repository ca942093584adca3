import type { Run } from '#checks'
import {
  type ClientRequest,
  type CoverageGoal,
  convergeWithinMs,
  definePlans,
  generatedSetScenarios,
  isolatedSetup,
  replicaIds as nodes,
  partition,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaDefaults,
  replyWithinMs,
  type Scenario,
  toShuffled,
  twoReplicaScenarios,
} from '#scenarios'
import { findRemovals } from '#sets'
import { type Body, isAcknowledged, type Value } from '#trace'
import { lastMergeScenario } from '../../../shared/last-merge.ts'
import {
  addRequest as add,
  afterDeadline,
  createSetLimitRuns,
  inEveryOrder,
  readAfterEach,
  removeRequest as remove,
  toSetRequests,
} from '../../../shared/sets.ts'
import { staleAckScenario } from '../../../shared/stale-ack.ts'
import { contract, workload } from './checks.ts'

export const plan = definePlans({ ...replicaDefaults, contract })

const merge = (add_set: Value[], remove_set: Value[]): Body => ({ type: 'merge', add_set, remove_set })

const script = [
  remove('unknown'),
  // Removal is permanent.
  add('x'),
  add('x'),
  remove('x'),
  remove('x'),
  add('x'),
  remove('x'),
  // A rejected remove leaves no tombstone.
  remove('y'),
  add('y'),
  // Merges carry adds, tombstones or both.
  merge([], []),
  merge(['a', 'b', 'b'], ['a']),
  remove('a'),
  merge(['x', 'a', 'c'], []),
  merge([], ['b', 'c', 'c']),
  add('b'),
  // Tombstones can arrive before their elements.
  merge([], ['late', 'later']),
  remove('late'),
  add('late'),
  merge(['later', 7], []),
  remove(7),
  merge([7], []),
]

const sampleElements: Value[] = ['a', 'b', 'c', 'd', 'e', 3, 5, 7, 8, 9]

/** When the initial adds must have reached every node. */
const replicatedAt = 1000 + convergeWithinMs

/** Returns a function that sends one request per value, at a random time and node. */
const defineDraw =
  (buildBody: (value: Value, index: number) => Body) =>
  (rng: Rng, values: Value[], from: number, to: number, targets = nodes): ClientRequest[] =>
    values.map((value, index) => ({
      at: randInt(rng, from, to),
      node: pickRandom(rng, targets),
      body: buildBody(value, index),
    }))

const drawAdds = defineDraw((value, index) => (index % 3 === 2 ? merge([value], []) : add(value)))
const drawRemoves = defineDraw((value, index) => (index % 4 === 3 ? merge([], [value]) : remove(value)))

/** Draws from only four elements, so that adds and removes often collide. */
function drawHistory(rng: Rng, length: number) {
  const elements = toShuffled(rng, sampleElements).slice(0, 4)
  const drawSubset = () => elements.filter(() => rng() < 0.4)
  return Array.from({ length }, () => {
    const kind = randInt(rng, 0, 9)
    if (kind < 4) return { body: add(pickRandom(rng, elements)) }
    return { body: kind < 7 ? remove(pickRandom(rng, elements)) : merge(drawSubset(), drawSubset()) }
  })
}

const findAckedRemovals = (run: Run) =>
  [...findRemovals(run, workload)].flatMap(([value, removals]) =>
    removals.filter(isAcknowledged).map((removal) => ({ value, ...removal })),
  )

const remoteRemoveGoal: CoverageGoal = {
  name: 'an element is added on one node and removed on another',
  isMet: (run) =>
    findAckedRemovals(run).some(({ value, node }) =>
      run.requests('add').some((write) => write.request.element === value && write.node !== node),
    ),
}

const partitionedRemoveGoal: CoverageGoal = {
  name: 'an element is removed on one side of a partition while the other side still has it',
  isMet: (run) =>
    findAckedRemovals(run).some(({ value, node: src, invokedAt, sent }) =>
      nodes.some(
        (dest) => run.partitionAt(invokedAt, { src, dest }) && run.replicas.has(dest, value, sent.event),
      ),
    ),
}

export const scenarios: Scenario[] = [
  { name: 'script', title: 'One node and one client.', plan: () => plan(readAfterEach(script)) },
  {
    name: 'permutations',
    title: 'Isolated replicas receive the same updates in every order, some with duplicates.',
    plan(rng) {
      const [a, b, c, d] = toShuffled(rng, sampleElements) as [Value, Value, Value, Value]
      return plan(inEveryOrder(rng, [add(a), merge([b, c], [a]), merge([c], [b]), merge([a, d], [d])]))
    },
  },
  {
    name: 'random-histories',
    title: 'Isolated replicas receive random adds, removes and merges of a few elements.',
    seeds: 2,
    plan(rng) {
      const length = 14
      const histories = Array.from({ length: 12 }, () => drawHistory(rng, length))
      return plan(isolatedSetup(histories, length * replyWithinMs + 200))
    },
  },
  {
    name: 'fault-free',
    title: 'Five replicas with an early tombstone, and removes that are repeated on other nodes.',
    coverageGoals: [remoteRemoveGoal],
    plan(rng) {
      const values = toShuffled(rng, sampleElements)
      const [removedBeforeAdd = 0, ...others] = randomDistinctValues(rng, 5)
      const removed = [...values.slice(0, 4), ...others.slice(0, 2)]
      const remaining = others.slice(2)
      const [first = '', second = ''] = toShuffled(rng, nodes)
      const adds = drawAdds(rng, [...values, ...others], 50, 900)
      const removes = drawRemoves(rng, removed, replicatedAt, replicatedAt + 200)
      const removeElsewhere = (elements: Value[], earlier: ClientRequest[], from: number) =>
        elements.map((element, index) => {
          const otherNodes = nodes.filter((node) => node !== earlier[index]?.node)
          return { at: from + 10 * index, node: pickRandom(rng, otherNodes), body: remove(element) }
        })
      const convergedAt = afterDeadline(replicatedAt + 710)
      const requests = [
        ...adds,
        ...removes,
        ...drawAdds(rng, removed.slice(0, 3), replicatedAt + 300, replicatedAt + 600),
        { at: replicatedAt + 700, node: first, body: merge([], [removedBeforeAdd]) },
        { at: replicatedAt + 710, node: second, body: add(removedBeforeAdd) },
        // After convergence, any node must reject a repeated remove and accept one for a remaining element.
        ...removeElsewhere(removed, removes, convergedAt),
        ...removeElsewhere(remaining, adds.slice(-2), convergedAt + 100),
      ]
      return plan({ requests })
    },
  },
  {
    name: 'partition',
    title: 'Five replicas, partitioned for 8 s; each side re-adds the elements that the other removed.',
    coverageGoals: [partitionedRemoveGoal],
    // Of 16 replicated elements, each side removes five (one in common). Each side also adds two new ones.
    plan(rng) {
      const from = replicatedAt + randInt(rng, 0, 299)
      const to = from + 8000
      const order = toShuffled(rng, nodes)
      const left = order.slice(0, 2)
      const right = order.slice(2)
      const values = randomDistinctValues(rng, 20)
      const removedLeft = values.slice(0, 5)
      const removedRight = values.slice(4, 9)
      const requests = [
        ...drawAdds(rng, values.slice(0, 16), 50, 900),
        ...drawRemoves(rng, removedLeft, from + 100, from + 2100, left),
        ...drawRemoves(rng, removedRight, from + 100, from + 2100, right),
        ...drawAdds(rng, [...removedRight, ...values.slice(16, 18)], from + 2600, to - 200, left),
        ...drawAdds(rng, [...removedLeft, ...values.slice(18)], from + 2600, to - 200, right),
      ]
      const faults = [partition('halves', from, to, partitionInHalf(order))]
      return plan({ requests, faults, readAt: afterDeadline(to) })
    },
  },
  ...twoReplicaScenarios('set', ({ nodes, writes }) => plan({ nodes, requests: toSetRequests(writes) })),
  {
    name: 'only-tombstones',
    title: 'A replica removes its only element, and gets a tombstone for one that no replica has yet.',
    plan(rng) {
      const [only = 0, unseen = 0] = randomDistinctValues(rng, 2)
      const requests = [
        { at: 100, node: 'n1', body: add(only) },
        { at: replicatedAt, node: 'n1', body: remove(only) },
        { at: replicatedAt, node: 'n1', body: merge([], [unseen]) },
        // Only an add shows whether that tombstone has arrived.
        { at: afterDeadline(replicatedAt), node: 'n2', body: add(unseen) },
      ]
      return plan({ nodes: ['n1', 'n2'], requests })
    },
  },
  staleAckScenario(contract, add),
  lastMergeScenario(plan, merge([1111, 2222, 3333], [3333]), [
    { merge: merge([], [1111]) },
    { merge: merge([1111, 4444, 2222], []) },
    // A whole state, in which only one tombstone is new.
    { merge: merge([1111, 2222, 3333], [1111, 3333]) },
    // A read returns as many elements as before.
    { merge: merge([4444], [1111]) },
    // A read returns the same elements as before.
    { merge: merge([], [4444]), probe: add(4444) },
  ]),
  ...generatedSetScenarios({
    valueDeadlineMs: convergeWithinMs,
    contract,
    canRemove: true,
    buildMerge: merge,
  }),
]

export const limitRuns = createSetLimitRuns(plan, { canRemove: true })
