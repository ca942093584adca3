import type { Scenario } from '#checks'
import {
  broadcastObserver,
  broadcastRequest,
  buildPeriodicPlan,
  nodeIds,
  partitionBetween,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readAllNodes,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Body, Fault, PlanDraft, PlannedOperation, Value } from '#trace'
import { divergenceGoal } from '../../shared-scenarios.ts'
import { contract, equalWithinMs, inSync } from './bounds.ts'
import { settledAfterMs } from './checks/traffic-in-sync.ts'
import { script, talkers } from './scenarios/talk.ts'

/** Room for programs that tell each of 2,000 values to everybody at once, and for bulky messages. */
const caps = { messages: 60_000, events: 600_000, bytes: 64_000_000 }
const plain = { contract, caps, observe: broadcastObserver }

const oneToThirty = Array.from({ length: 30 }, (_, index) => index + 1)

/**
 * Sets that careless digests take for each other, or the same set for two. Each goes to a node of its own. One that comes
 * in two orders comes in the first of them again, next to the others: then nothing but the order differs.
 */
const sets: Value[][] = [
  [],
  [1, 2],
  [2, 1],
  [1, 2],
  ['1', '2'],
  ['1,2'],
  [12],
  ['12'],
  [1, '2'],
  [''],
  [0],
  ['[1,2]'],
  ['a', 'b,c'],
  ['a,b', 'c'],
  ['c', 'a,b'],
  ['a","b', 'c'],
  [1, 4],
  [2, 3],
  [3, 7, 5],
  [5, 3, 7],
  [3, 7, 5],
  [4, 7, 9],
  [1, 2, 3],
  ['__proto__', 'constructor'],
  // Equal to who sorts without a comparison, so they stay in the order in which they came.
  [1, '1'],
  ['1', 1],
  [1, '1'],
  // One to who cuts numbers down to whole ones of 32 bits.
  [1],
  [1.5],
  [2 ** 32 + 1],
  [-1],
  // A sum of fractions rounds otherwise when the order is another.
  oneToThirty,
  [...oneToThirty].reverse(),
  oneToThirty,
]

/** Each value at one node, all of them in a tenth of a second, every node the same number. */
function loaded(nodes: string[], values: Value[], from = 0): TimedRequest[] {
  return values.map((message, index) =>
    broadcastRequest(from + 10 + (index % 90), nodes[index % nodes.length] ?? '', message),
  )
}

type Story = { requests: TimedRequest[]; until: number; faults?: Fault[] }

function planOf(nodes: string[], { requests, ...more }: Story): PlanDraft {
  return buildPeriodicPlan(nodes, requests, { ...plain, ...more })
}

/** Every node is asked for its digest, and for its values. */
function inspected(at: number, nodes: string[]): TimedRequest[] {
  return [...nodes.map((node) => ({ at, node, body: { type: 'digest' } })), ...readAllNodes(at, nodes)]
}

/** One client makes these requests, one every hundredth of a second if it need not wait. */
function inTurn(
  requests: { body: Body; node: string; copies?: { [field: string]: string } }[],
): PlannedOperation[] {
  return requests.map(({ body, node, copies }, index) => ({
    ...{ at: 10 * index, client: 'c1', node, body },
    ...(copies === undefined ? {} : { copies }),
  }))
}

/** Values that are texts of some length, so that telling them all costs much more than asking. */
function longTexts(random: Rng, count: number, length: number): Value[] {
  return randomDistinctValues(random, count).map((value) => `value ${value} `.padEnd(length, '.'))
}

/** Until then nobody is told anything, and yet every node begins exchanges. */
const toldAt = 1000
const common = 2000
const settledMs = 6500

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'Two nodes that are cut apart, and a client that talks to one, and then to the other.',
    seeds: 1,
    plan() {
      const until = 20_000
      const { node, other } = talkers
      const apart: Fault = {
        kind: 'partition',
        name: 'apart',
        from: 0,
        to: until,
        links: partitionBetween([node], [other]),
      }
      const plan = buildPeriodicPlan([node, other], [], {
        ...plain,
        until,
        faults: [apart],
        latency: { kind: 'constant', ms: 10 },
      })
      return { ...plan, operations: inTurn(script.map(({ request: body, ...line }) => ({ body, ...line }))) }
    },
  },
  {
    name: 'digests',
    title: 'Nodes that never hear from each other hold small sets, some of them equal.',
    seeds: 1,
    plan() {
      const nodes = nodeIds(sets.length)
      // One cut for all of them: each is on a side of its own.
      const alone: Fault = {
        kind: 'partition',
        name: 'everybody alone',
        from: 0,
        to: 2000,
        links: [{ from: nodes, to: nodes }],
      }
      const requests = sets.flatMap((values, index) => {
        const node = nodes[index] as string
        return [
          ...values.map((message) => broadcastRequest(10, node, message)),
          { at: 100, node, body: { type: 'digest' } },
        ]
      })
      return buildPeriodicPlan(nodes, requests, { ...plain, faults: [alone], until: 1000 })
    },
  },
  {
    name: 'few',
    title: 'Three nodes. After a second two of them get twenty long texts; then there is nothing new.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(3)
      const values = longTexts(random, 20, 200)
      const equalBy = toldAt + 100 + equalWithinMs
      return planOf(nodes, {
        requests: [
          ...loaded(toShuffled(random, nodes).slice(1), values, toldAt),
          ...inspected(equalBy + 100, nodes),
        ],
        until: equalBy + settledAfterMs + inSync.forMs + 500,
      })
    },
  },
  {
    name: 'halves',
    title: 'Ten nodes, cut in two for five seconds while both sides take values.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(10)
      const from = 3000 + randInt(random, 0, 499)
      const order = toShuffled(random, nodes)
      const sides = [order.slice(0, 5), order.slice(5)]
      const values = randomDistinctValues(random, 42)
      const late = values
        .slice(30)
        .map((message, index) =>
          broadcastRequest(from + 300 * index + 50, pickRandom(random, sides[index % 2] ?? nodes), message),
        )
      const to = from + 5000
      return planOf(nodes, {
        requests: [
          ...loaded(nodes, values.slice(0, 30)),
          ...late,
          ...inspected(to + equalWithinMs + 100, nodes),
        ],
        faults: [{ kind: 'partition', name: 'halves', from, to, links: partitionInHalf(order) }],
        until: to + equalWithinMs + 1000,
      })
    },
    coverageGoals: [divergenceGoal],
  },
  {
    name: 'many',
    title: 'Ten nodes that share 2,000 values. Long after, five of them are given three more.',
    seeds: 1,
    plan(random) {
      const nodes = nodeIds(10)
      const values = randomDistinctValues(random, common + 3)
      const newAt = settledMs + inSync.forMs
      const late = toShuffled(random, nodes)
        .slice(0, 5)
        .flatMap((node) => values.slice(common).map((message) => broadcastRequest(newAt, node, message)))
      return planOf(nodes, {
        requests: [
          ...loaded(nodes, values.slice(0, common)),
          ...inspected(settledMs - 500, nodes),
          ...late,
          ...inspected(newAt + equalWithinMs + 100, nodes),
        ],
        until: newAt + equalWithinMs + 500,
      })
    },
  },
  {
    name: 'three-differ',
    title: 'Two nodes that share 2,000 texts are cut apart; one gets two more, and the other one.',
    seeds: 1,
    plan(random) {
      const nodes = nodeIds(2)
      const values = longTexts(random, common + 3, 40)
      const [one = '', other = ''] = toShuffled(random, nodes)
      const [a = '', b = '', c = ''] = values.slice(common)
      const cut = { from: 6000 + randInt(random, 0, 499), to: 9000 + randInt(random, 0, 499) }
      return planOf(nodes, {
        requests: [
          ...loaded(nodes, values.slice(0, common)),
          ...[
            broadcastRequest(7000, one, a),
            broadcastRequest(7300, one, b),
            broadcastRequest(7600, other, c),
          ],
          ...inspected(cut.to + equalWithinMs + 100, nodes),
        ],
        faults: [{ kind: 'partition', name: 'apart', ...cut, links: partitionInHalf(nodes) }],
        until: cut.to + equalWithinMs + 500,
      })
    },
    coverageGoals: [divergenceGoal],
  },
]
