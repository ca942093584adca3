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
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Plan, PlanDraft } from '#trace'
import { lossyNetwork, messageLossGoal } from '../../shared-scenarios.ts'
import { buyerTimeoutMs, contract, observe } from './bounds.ts'

const buy = { type: 'buy' }

const expectLeft = (amount: number): ScriptStep => ({
  request: { type: 'left' },
  expect: { type: 'left_ok', left: amount },
})
const expectSale: ScriptStep = { request: buy, expect: { type: 'buy_ok' } }
/** Checks only the error code; any error text is allowed. */
const expectRejection: ScriptStep = {
  request: buy,
  expect: ({ type, code }) =>
    type === 'error' && code === 22 ? undefined : 'expected error 22 because all three seats are sold',
}

export const script: ScriptStep[] = [
  { request: { type: 'open', seats: 3 }, expect: { type: 'open_ok' } },
  expectLeft(3),
  expectSale,
  expectLeft(2),
  expectSale,
  expectSale,
  expectLeft(0),
  expectRejection,
  expectRejection,
  expectLeft(0),
]

/** Opens the sale on every node at time 0, then sends the purchase requests. */
function buildSalePlan(seats: number, buys: TimedRequest[], overrides: Partial<Plan> = {}): PlanDraft {
  const openRequests = nodes.map((node) => ({ at: 0, node, body: { type: 'open', seats } }))
  const until = Math.max(...buys.map(({ at }) => at)) + buyerTimeoutMs + 500
  const chart = { kind: 'count', reply: 'buy_ok', limit: seats, caption: 'seats sold' } as const
  const draft = buildPeriodicPlan(nodes, [...openRequests, ...buys], {
    contract,
    observe,
    chart,
    until,
    ...overrides,
  })
  return {
    ...draft,
    operations: draft.operations.map((operation) => ({ ...operation, timeoutMs: buyerTimeoutMs })),
  }
}

function scheduleBuys(
  from: number,
  to: number,
  everyMs: number,
  nodeAt: (at: number) => string,
): TimedRequest[] {
  return evenlySpacedTimes({ from, to, everyMs }).map((at) => ({ at, node: nodeAt(at), body: buy }))
}

const partition = { from: 1000, to: 11_000 }
/** How long buyers keep arriving after the partition heals. */
const afterHealMs = 4000

/** Partitions two nodes from the other three. `pickSellers` chooses which nodes on each side receive buyers. */
function buildPartitionPlan(
  rng: Rng,
  seats: number,
  pickSellers: (side: string[]) => string[],
  everyMs: number,
): PlanDraft {
  const order = toShuffled(rng, nodes)
  const sellers = [order.slice(0, 2), order.slice(2)].flatMap(pickSellers)
  const buys = sellers.flatMap((seller) =>
    scheduleBuys(
      partition.from + randInt(rng, 50, 50 + everyMs),
      partition.to + afterHealMs,
      everyMs,
      () => seller,
    ),
  )
  return buildSalePlan(seats, buys, {
    faults: [{ kind: 'partition', name: 'halves', ...partition, links: partitionInHalf(order) }],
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
    title: 'Five nodes and 50 seats; all 200 buyers use one node, 100 ms apart.',
    seeds: 2,
    plan(rng) {
      const seller = pickRandom(rng, nodes)
      return buildSalePlan(
        50,
        scheduleBuys(100, 20_000, 100, () => seller),
      )
    },
  },
  {
    name: 'three-seats',
    title: 'Five nodes and three seats; buyers arrive one at a time, rotating through the nodes.',
    seeds: 2,
    plan(rng) {
      const order = toShuffled(rng, nodes)
      // Longer than the timeout, so that purchases never overlap.
      const everyMs = buyerTimeoutMs + 200
      return buildSalePlan(
        3,
        scheduleBuys(100, 100 + 9 * everyMs, everyMs, (at) => order[Math.floor(at / everyMs) % 5] as string),
      )
    },
  },
  {
    name: 'cut',
    title: 'Five nodes and 52 seats, partitioned for 10 s; buyers use every node.',
    seeds: 2,
    plan: (rng) => buildPartitionPlan(rng, 52, (side) => side, 300),
  },
  {
    name: 'cut-doors',
    title: 'Five nodes and 50 seats, partitioned for 10 s; buyers use one node on each side.',
    seeds: 2,
    plan: (rng) => buildPartitionPlan(rng, 50, (side) => side.slice(0, 1), 120),
  },
  {
    name: 'lossy',
    title:
      'Five nodes and 100 seats; demand moves between nodes, under 20% message loss, duplication and reordering.',
    seeds: 4,
    plan(rng) {
      const order = toShuffled(rng, nodes)
      // Long enough for demand at each node to reach twice its share.
      const msPerNode = 3000
      return buildSalePlan(
        100,
        scheduleBuys(100, 18_000, 75, (at) => order[Math.floor(at / msPerNode) % 5] as string),
        lossyNetwork,
      )
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'rush',
    title:
      'Five nodes and 60 seats; a burst of buyers on two nodes, with 50% of messages duplicated and 50% delayed.',
    // Only about one run in three catches a program that applies stale messages, so this needs many seeds.
    seeds: 14,
    plan(rng) {
      const sellers = toShuffled(rng, nodes).slice(0, 2)
      const from = randInt(rng, 100, 600)
      const buys = sellers.flatMap((seller) => scheduleBuys(from, from + 1800, 50, () => seller))
      return buildSalePlan(60, buys, { duplicate: 0.5, reorder: 0.5, reorderMs: 200 })
    },
  },
]
