import type { Scenario, ScriptStep } from '#checks'
import {
  buildPeriodicPlan,
  buildScriptPlan,
  evenlySpacedTimes,
  replicaIds as nodes,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  replicaLossRate,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Plan, PlanDraft } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { buyerTimeoutMs, contract, observe } from './bounds.ts'

const buy = { type: 'buy' }

const left = (amount: number): ScriptStep => ({
  request: { type: 'left' },
  expect: { type: 'left_ok', left: amount },
})
const sold: ScriptStep = { request: buy, expect: { type: 'buy_ok' } }
/** The text of an error is the learner's own. */
const refused: ScriptStep = {
  request: buy,
  expect: ({ type, code }) =>
    type === 'error' && code === 22 ? undefined : 'all three seats are sold, so expected error 22',
}

/** Three seats and five buyers. */
export const script: ScriptStep[] = [
  { request: { type: 'open', seats: 3 }, expect: { type: 'open_ok' } },
  left(3),
  sold,
  left(2),
  sold,
  sold,
  left(0),
  refused,
  refused,
  left(0),
]

/** Every node is told how many seats there are before anything else happens, and every buyer waits as long as buyers do. */
function show(seats: number, buyers: TimedRequest[], more: Partial<Plan> = {}): PlanDraft {
  const opening = nodes.map((node) => ({ at: 0, node, body: { type: 'open', seats } }))
  const until = Math.max(...buyers.map(({ at }) => at)) + buyerTimeoutMs + 500
  const chart = { kind: 'count', reply: 'buy_ok', limit: seats, caption: 'seats sold' } as const
  const draft = buildPeriodicPlan(nodes, [...opening, ...buyers], {
    contract,
    observe,
    chart,
    until,
    ...more,
  })
  return { ...draft, operations: draft.operations.map((one) => ({ ...one, timeoutMs: buyerTimeoutMs })) }
}

/** One buyer after the other, at the node that is named for each moment. */
function buyers(from: number, to: number, everyMs: number, nodeAt: (at: number) => string): TimedRequest[] {
  return evenlySpacedTimes({ from, to, everyMs }).map((at) => ({ at, node: nodeAt(at), body: buy }))
}

const cut = { from: 1000, to: 11_000 }
/** Buyers come while the cut stands and for so long after it. */
const afterMs = 4000

/** Two nodes are cut off from the three others. Each of the doors has a queue of its own. */
function cutShow(
  random: Rng,
  seats: number,
  doorsOf: (side: string[]) => string[],
  everyMs: number,
): PlanDraft {
  const order = toShuffled(random, nodes)
  const doors = [order.slice(0, 2), order.slice(2)].flatMap(doorsOf)
  const queues = doors.flatMap((door) =>
    buyers(cut.from + randInt(random, 50, 50 + everyMs), cut.to + afterMs, everyMs, () => door),
  )
  return show(seats, queues, {
    faults: [{ kind: 'partition', name: 'halves', ...cut, links: partitionInHalf(order) }],
  })
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node, three seats and five buyers.',
    seeds: 1,
    plan: () => buildScriptPlan(script, { contract, observe }),
  },
  {
    name: 'one-door',
    title: 'Five nodes and 50 seats; all 200 buyers come to one node, one every 100 ms.',
    seeds: 2,
    plan(random) {
      const door = pickRandom(random, nodes)
      return show(
        50,
        buyers(100, 20_000, 100, () => door),
      )
    },
  },
  {
    name: 'three-seats',
    title: 'Five nodes and three seats; one buyer after the other, each at another node.',
    seeds: 2,
    plan(random) {
      const order = toShuffled(random, nodes)
      // The one before has gone, whatever the answer was.
      const everyMs = buyerTimeoutMs + 200
      return show(
        3,
        buyers(100, 100 + 9 * everyMs, everyMs, (at) => order[Math.floor(at / everyMs) % 5] as string),
      )
    },
  },
  {
    name: 'cut',
    title: 'Five nodes and 52 seats, cut in two for ten seconds; buyers come to every node.',
    seeds: 2,
    plan: (random) => cutShow(random, 52, (side) => side, 300),
  },
  {
    name: 'cut-doors',
    title: 'Five nodes and 50 seats, cut in two for ten seconds; on each side all buyers come to one node.',
    seeds: 2,
    plan: (random) => cutShow(random, 50, (side) => side.slice(0, 1), 120),
  },
  {
    name: 'lossy',
    title:
      'Five nodes and 100 seats; the crowd moves from node to node; a fifth of all messages is lost, others come twice or late.',
    seeds: 4,
    plan(random) {
      const order = toShuffled(random, nodes)
      // Long enough for twice a node's share to be bought there.
      const staysMs = 3000
      return show(
        100,
        buyers(100, 18_000, 75, (at) => order[Math.floor(at / staysMs) % 5] as string),
        { loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 },
      )
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'rush',
    title:
      'Five nodes and 60 seats; buyers rush to two nodes; half of all messages come twice, and half come late.',
    // Seats move several times while a late message is on its way, so that it tells of an older state.
    // Only about one run in three shows a program that believes it.
    seeds: 14,
    plan(random) {
      const doors = toShuffled(random, nodes).slice(0, 2)
      const from = randInt(random, 100, 600)
      const queues = doors.flatMap((door) => buyers(from, from + 1800, 50, () => door))
      return show(60, queues, { duplicate: 0.5, reorder: 0.5, reorderMs: 200 })
    },
  },
]
