import { fail, holds, type Problem, type Scenario, type ScriptStep, step } from '#checks'
import {
  buildPeriodicPlan,
  buildScriptPlan,
  drawRequestBursts,
  evenlySpacedTimes,
  generatedScenario,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  replicaIds,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Plan, PlanDraft } from '#trace'
import { buyerTimeoutMs, contract, observe } from './bounds.ts'
import { countSeats, findSales } from './checks/seats.ts'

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
export function buildSalePlan(seats: number, buys: TimedRequest[], overrides: Partial<Plan> = {}): PlanDraft {
  const { nodes = replicaIds } = overrides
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
  return markSetup({
    ...draft,
    operations: draft.operations.map((operation) => ({ ...operation, timeoutMs: buyerTimeoutMs })),
  })
}

/** A node that never got "open" has no share, so shrinking must keep that request. */
function markSetup(draft: PlanDraft): PlanDraft {
  const operations = draft.operations.map((operation) =>
    operation.body.type === 'open' ? { ...operation, isSetup: true } : operation,
  )
  return { ...draft, operations }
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
  const order = toShuffled(rng, replicaIds)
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
    plan: () => markSetup(buildScriptPlan(script, { contract, observe })),
  },
  {
    name: 'one-door',
    title: 'Five nodes and 50 seats; all 200 buyers use one node, 100 ms apart.',
    seeds: 1,
    plan(rng) {
      const seller = pickRandom(rng, replicaIds)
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
      const order = toShuffled(rng, replicaIds)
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
    seeds: 1,
    plan: (rng) => buildPartitionPlan(rng, 52, (side) => side, 300),
  },
  {
    name: 'cut-doors',
    title: 'Five nodes and 50 seats, partitioned for 10 s; buyers use one node on each side.',
    seeds: 2,
    plan: (rng) => buildPartitionPlan(rng, 50, (side) => side.slice(0, 1), 120),
  },
  {
    name: 'rush',
    title:
      'Five nodes and 60 seats; a burst of buyers on two nodes, with 50% of messages duplicated and 50% delayed.',
    // Only about one run in three catches a program that applies stale messages, so this needs many seeds.
    seeds: 14,
    plan(rng) {
      const sellers = toShuffled(rng, replicaIds).slice(0, 2)
      const from = randInt(rng, 100, 600)
      const buys = sellers.flatMap((seller) => scheduleBuys(from, from + 1800, 50, () => seller))
      return buildSalePlan(60, buys, { duplicate: 0.5, reorder: 0.5, reorderMs: 200 })
    },
  },
  generatedScenario({
    seeds: 10,
    faultModel: {
      nodes: { min: 2, max: 5 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 200, max: 1500 },
      maxPhases: 3,
      partitions: { durationMs: { min: 300, max: 30_000 } },
      loss: 0.2,
      duplicate: 0.1,
      reorder: { probability: 0.2, maxDelayMs: 200 },
    },
    workload(rng, schedule) {
      const { nodes, phases, endsAt } = schedule
      const seats = randInt(rng, 1, 30)
      const buys = [
        // One node sells out just before each fault, which then hits a transfer in flight.
        ...phases.flatMap(({ from }) =>
          scheduleBuys(
            from - 20 - Math.ceil(seats / nodes.length),
            from - 18,
            1,
            () => nodes[from % nodes.length] as string,
          ),
        ),
        ...drawRequestBursts(rng, schedule).flatMap((burst) =>
          burst.nodes.flatMap((node) => scheduleBuys(burst.at, burst.at + randInt(rng, 0, 1), 1, () => node)),
        ),
      ]
      // Transfers get 10 s to recover, and then there are still enough buyers for every seat.
      const seller = pickRandom(rng, nodes)
      buys.push(...scheduleBuys(endsAt + 500, endsAt + 10_500 + 500 * seats, 500, () => seller))
      return buildSalePlan(
        seats,
        buys.sort((a, b) => a.at - b.at),
        { nodes },
      )
    },
  }),
]

export const problem: Problem = {
  name: 'Never oversells',
  plan() {
    const nodes = ['n1', 'n2', 'n3']
    const buys = [...scheduleBuys(300, 900, 200, () => 'n1'), ...scheduleBuys(400, 1000, 200, () => 'n2')]
    return buildSalePlan(3, buys, {
      nodes,
      faults: [{ kind: 'partition', name: 'halves', from: 200, to: 1200, links: partitionInHalf(nodes) }],
    })
  },
  evaluate(run) {
    const [seats, sales] = [countSeats(run), findSales(run)]
    if (sales.length <= seats) return holds
    return fail({
      reason: 'oversold',
      message: `During a partition, the nodes sold ${sales.length} tickets for ${seats} seats. Merging their counts afterward can't undo a sale.`,
      steps: [
        ...run.trace.events.filter((event) => event.kind === 'partition').map(step.fault),
        ...sales.map(({ node, sent }, i) =>
          step.event((sent.reply ?? sent).event, `${node} sold a ticket, which made ${i + 1} in total.`),
        ),
      ],
    })
  },
}
