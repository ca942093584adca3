import type { Scenario } from '#checks'
import {
  buildIsolatedPlan,
  type HistoryRequest,
  nodeIds,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  toShuffled,
} from '#scenarios'
import { inFlightWritesScenario } from '../../shared-scenarios.ts'
import { contract, convergeWithinMs, maxSkewMs, observeKeys } from './bounds.ts'
import { divergedAtHealGoal, futureEntryGoal } from './scenarios/coverage-goals.ts'
import { entry, merge, read, script, write } from './scenarios/script.ts'
import { buildAllOrders, buildOppositeOrders, orderKeys } from './scenarios/ties.ts'
import {
  buildStorePlan,
  keys,
  randomSkew,
  randomWrites,
  requestAt,
  writeAroundClockJump,
} from './scenarios/workload.ts'

function buildIsolatedStorePlan(histories: HistoryRequest[][], observedKeys: string[], until: number) {
  return buildIsolatedPlan(histories, { contract, observe: observeKeys(observedKeys) }, { until })
}

/** Random writes to nodes with skewed clocks, one of which jumps back. */
function buildSkewedPlan(
  rng: Rng,
  nodes: string[],
  {
    jumpAt,
    writeUntil,
    isUnreliable = false,
  }: { jumpAt: number; writeUntil: number; isUnreliable?: boolean },
) {
  const numbers = randomDistinctValues(rng, 32)
  const clockJump = writeAroundClockJump(rng, pickRandom(rng, nodes), jumpAt, numbers.slice(24))
  return buildStorePlan(nodes, {
    requests: [...randomWrites(rng, nodes, numbers.slice(0, 24), 100, writeUntil), ...clockJump.requests],
    faults: [clockJump.fault],
    skew: randomSkew(rng, nodes),
    isUnreliable,
  })
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node handles a sequence of writes, reads and merges.',
    seeds: 1,
    plan: () => buildIsolatedStorePlan([script], ['x'], 2000),
  },
  {
    name: 'step-back',
    title: 'One node whose clock jumps back between two writes to the same key.',
    seeds: 1,
    plan(rng) {
      const requests = [
        { ...write('x', 'before'), at: 1000 },
        { ...write('x', 'after'), at: 1500 },
        read('x'),
        write('x', 'after that'),
        read('x'),
        write('y', 'new'),
        merge(['x', entry('ahead', 60, 'n9')]),
        write('x', 'last'),
        read('x'),
      ]
      const stepMs = -randInt(rng, 1000, 5000)
      const plan = buildIsolatedStorePlan([requests], ['x', 'y'], 2500)
      return { ...plan, faults: [...plan.faults, { kind: 'clock-step', node: 'n1', at: 1200, stepMs }] }
    },
  },
  {
    name: 'pairs',
    title: 'Two isolated nodes merge pairs of tied entries in opposite orders.',
    seeds: 1,
    plan: (rng) => buildIsolatedStorePlan(buildOppositeOrders(rng, 'x'), ['x'], 2500),
  },
  {
    name: 'orders',
    title: '24 isolated nodes each merge four updates in a different order, with one duplicate.',
    seeds: 1,
    plan: (rng) => buildIsolatedStorePlan(buildAllOrders(rng), orderKeys, 500),
  },
  {
    name: 'three',
    title: 'Three nodes with up to 4 s of clock skew; one clock jumps back.',
    seeds: 2,
    plan: (rng) => buildSkewedPlan(rng, nodeIds(3), { jumpAt: 2500, writeUntil: 4000 }),
  },
  {
    name: 'behind',
    title: 'A node with a slow clock overwrites entries from a node with a fast clock.',
    seeds: 1,
    plan(rng) {
      const [fast = '', slow = ''] = toShuffled(rng, nodeIds(2))
      const values = randomDistinctValues(rng, 2 * keys.length)
      const at = 500 + convergeWithinMs + 200
      return buildStorePlan(nodeIds(2), {
        requests: keys.flatMap((key, index) => [
          requestAt(500, fast, write(key, values[index] ?? 0)),
          requestAt(at + 10 * index, slow, write(key, values[index + keys.length] ?? 1)),
        ]),
        faults: [{ kind: 'clock-step', node: slow, at: 2000, stepMs: -5000 }],
        skew: { [fast]: maxSkewMs, [slow]: -maxSkewMs },
      })
    },
    coverageGoals: [futureEntryGoal],
  },
  {
    name: 'same-moment',
    title:
      'Four nodes with synchronized clocks receive simultaneous writes and entries with equal timestamps.',
    seeds: 1,
    plan(rng) {
      const nodes = nodeIds(4)
      const [x = 0, y = 0] = randomDistinctValues(rng, 2)
      // The other two keys get ties through kv_merge, with four different node IDs.
      const tied = toShuffled(rng, nodes).map((node, index) =>
        requestAt(
          600,
          node,
          merge(
            ['', entry([x + index], 60, `n${5 + index}`)],
            ['__proto__', entry({ value: y + index }, 1, `n${9 - index}`)],
          ),
        ),
      )
      const simultaneous = nodes.flatMap((node, index) => [
        requestAt(400, node, write('x', 1000 * (index + 2) + randInt(rng, 0, 999))),
        requestAt(500, node, write('y', `text ${randInt(rng, 1000, 9999)} of ${index}`)),
      ])
      return buildStorePlan(nodes, { requests: [...simultaneous, ...tied] })
    },
  },
  {
    name: 'halves',
    title: 'Five nodes with clock skew, partitioned for 5 s while both sides accept writes.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const order = toShuffled(rng, nodes)
      const from = 1000 + randInt(rng, 0, 499)
      const to = from + 5000
      const [leftNode = '', rightNode = ''] = [order[0], order[4]]
      const numbers = randomDistinctValues(rng, 30)
      const clockJump = writeAroundClockJump(rng, pickRandom(rng, nodes), from + 2000, numbers.slice(22))
      // Just before the heal, each side receives the winning entry for one key.
      const finalMerges = toShuffled(rng, ['x', 'y']).map((key, index) =>
        requestAt(
          to - 200 + index,
          index === 0 ? leftNode : rightNode,
          merge([key, entry(numbers[20 + index] ?? 0, 60, 'n9')]),
        ),
      )
      return buildStorePlan(nodes, {
        requests: [
          ...randomWrites(rng, nodes, numbers.slice(0, 20), 100, to - 500),
          ...clockJump.requests,
          ...finalMerges,
        ],
        faults: [
          clockJump.fault,
          { kind: 'partition', name: 'halves', from, to, links: partitionInHalf(order) },
        ],
        skew: randomSkew(rng, nodes),
      })
    },
    coverageGoals: [divergedAtHealGoal],
  },
  {
    name: 'lossy',
    title: 'Five nodes with clock skew, 20% message loss, duplication and reordering.',
    seeds: 2,
    plan: (rng) => buildSkewedPlan(rng, nodeIds(5), { jumpAt: 1500, writeUntil: 3000, isUnreliable: true }),
  },
  inFlightWritesScenario(({ nodes, writes, keys }) => {
    const requests = writes.map(({ at, node, key, value }) => requestAt(at, node, write(key, value)))
    return buildStorePlan(nodes, { requests, observedKeys: keys })
  }),
]
