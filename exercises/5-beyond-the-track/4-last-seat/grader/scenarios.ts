import { fail, type Problem, step } from '#checks'
import {
  basicRuns,
  type ClientRequest,
  definePlans,
  evenlySpacedTimes,
  extraRuns,
  type FaultModel,
  generatedScenario,
  type LimitRuns,
  nodeIds,
  type PlanSetup,
  partition,
  partitionInHalf,
  partitionOneWay,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  replicaIds,
  type Scenario,
  type ScriptedRequest,
  type Swarm,
  scriptSetup,
  standardRuns,
  times,
  toShuffled,
} from '#scenarios'
import type { Contract, Fault } from '#trace'
import { buyerTimeoutMs, countSeats, findSales } from './checks.ts'

export const contract: Contract = { open: { seats: 'integer' }, buy: {}, left: {} }
export const replySchemas: ReplySchemas = {
  open: { type: 'open_ok', fields: {} },
  // `servesLoneBuyers` decides whether the error is justified.
  buy: { type: 'buy_ok', fields: {}, errors: [22] },
  left: { type: 'left_ok', fields: { left: 'integer' } },
}

const observe = { request: { type: 'left' }, reply: 'left_ok', field: 'left', keys: ['left'] }
const plan = definePlans({ contract, observe, lingerMs: buyerTimeoutMs + 500 })

const expectLeft = (left: number) => ({ request: { type: 'left' }, expect: { type: 'left_ok', left } })
const expectSale = { request: { type: 'buy' }, expect: { type: 'buy_ok' } }
/** Checks only the error code; any error text is allowed. */
const expectRejection: ScriptedRequest = {
  request: { type: 'buy' },
  expect: ({ type, code }) =>
    type === 'error' && code === 22 ? undefined : 'expected error 22 because all three seats are sold',
}

export const script: ScriptedRequest[] = [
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
export function planSale(
  seats: number,
  buys: ClientRequest[],
  { nodes = replicaIds, ...setup }: PlanSetup = {},
) {
  const opens = nodes.map((node) => ({ at: 0, node, body: { type: 'open', seats } }))
  const requests = [...opens, ...buys].map((request) => ({
    ...markSetup(request),
    timeoutMs: buyerTimeoutMs,
  }))
  const chart = { kind: 'count', reply: 'buy_ok', limit: seats, caption: 'seats sold' } as const
  return plan({ nodes, requests, chart, ...setup })
}

/** A node that never got "open" has no share, so shrinking must keep that request. */
const markSetup = (request: ClientRequest) =>
  request.body.type === 'open' ? { ...request, isSetup: true } : request

/** Evenly spaced buyers, who go to each of the sellers in turn. */
export const buysAt = (sellers: string[], from: number, to: number, everyMs: number): ClientRequest[] =>
  evenlySpacedTimes({ from, to, everyMs }).map((at, index) => ({
    at,
    node: sellers[index % sellers.length] as string,
    body: { type: 'buy' },
  }))

/** Partitions two nodes from the other three. Buyers keep arriving until 4 s after the heal. */
function planPartition(rng: Rng, seats: number, everyMs: number, maxSellersPerSide: number) {
  const from = 1000
  const to = 11_000
  const order = toShuffled(rng, replicaIds)
  const buys = [order.slice(0, 2), order.slice(2)]
    .flatMap((side) => side.slice(0, maxSellersPerSide))
    .flatMap((seller) => buysAt([seller], from + randInt(rng, 50, 50 + everyMs), to + 4000, everyMs))
  return planSale(seats, buys, { faults: [partition('halves', from, to, partitionInHalf(order))] })
}

const cluster: FaultModel = {
  nodes: { min: 2, max: 5 },
  latency: { kind: 'uniform', min: 5, max: 20 },
  startMs: { min: 200, max: 1500 },
}

const buy = (at: number, node: string): ClientRequest => ({ at, node, body: { type: 'buy' } })

/** Buyers are further apart than the timeout, so that purchases never overlap. */
function planLoneBuyers(rng: Rng, { nodes, slots }: Swarm) {
  const buys = slots.map(({ node }, index) => buy(100 + index * (buyerTimeoutMs + 200), node))
  return planSale(randInt(rng, 1, slots.length + 1), buys, { nodes })
}

/** Transfers get 10 s to recover. Then there are buyers for every seat, and spare ones in case a reply is slow. */
const buyEverySeat = (seller: string, from: number, seats: number) =>
  buysAt([seller], from + 500, from + 10_500 + 750 * seats, 500)

/** Seats are scarce enough that nodes run out during the faults. */
function planRush(rng: Rng, { nodes, phases, slots, endsAt }: Swarm) {
  const seats = randInt(rng, 1, Math.min(150, 2 * (slots.length + nodes.length)))
  const share = Math.ceil(seats / nodes.length)
  // A node may sell out just before a fault, which then hits a transfer in flight.
  const sellOuts = phases
    .filter(() => rng() < 0.75)
    .flatMap(({ from }) => buysAt([pickRandom(rng, nodes)], from - 20 - share, from - 18, 1))
  const lateBuys = buyEverySeat(pickRandom(rng, nodes), endsAt, seats)
  const buys = [...sellOuts, ...slots.map(({ at, node }) => buy(at, node)), ...lateBuys]
  return planSale(
    seats,
    buys.toSorted((a, b) => a.at - b.at),
    { nodes },
  )
}

/**
 * Each node runs out in turn. A message that's sent as a buyer arrives takes 20 ms, and any other takes 5 ms. The buyers come
 * just before a multiple of most timers' intervals, so a periodic message overtakes a request for seats.
 */
function planOvertakenRequests() {
  const sellers = [...times(7, () => 'n2'), ...times(4, () => 'n1'), 'n2']
  const buys = sellers.map((node, index) => buy(3000 * (index + 1) - 5, node))
  const faults = buys.map(
    ({ at }): Fault => ({ kind: 'latency', from: at, to: at + 4, latency: { kind: 'constant', ms: 20 } }),
  )
  const latency = { kind: 'constant', ms: 5 } as const
  return planSale(sellers.length, buys, { nodes: nodeIds(2), latency, faults, startSpreadMs: 0 })
}

export const scenarios: Scenario[] = [
  {
    name: 'script',
    title: 'One node, three seats and five buyers.',
    plan() {
      const { requests = [], ...setup } = scriptSetup(script)
      return plan({ ...setup, requests: requests.map(markSetup) })
    },
  },
  {
    name: 'hot-node',
    title: 'Five nodes and 50 seats; all 200 buyers use one node, 100 ms apart.',
    plan: (rng) => planSale(50, buysAt([pickRandom(rng, replicaIds)], 100, 20_000, 100)),
  },
  {
    name: 'three-seats',
    title: 'Five nodes and three seats; buyers arrive one at a time, rotating through the nodes.',
    seeds: 2,
    // Ten buyers, further apart than the timeout, so that purchases never overlap.
    plan: (rng) => planSale(3, buysAt(toShuffled(rng, replicaIds), 100, 11_000, buyerTimeoutMs + 200)),
  },
  {
    name: 'partition',
    title: 'Five nodes and 52 seats, partitioned for 10 s; buyers use every node.',
    plan: (rng) => planPartition(rng, 52, 300, 3),
  },
  {
    name: 'partition-hot-nodes',
    title: 'Five nodes and 50 seats, partitioned for 10 s; buyers use one node on each side.',
    seeds: 2,
    plan: (rng) => planPartition(rng, 50, 120, 1),
  },
  {
    name: 'reordered-burst',
    title:
      'Five nodes and 60 seats; a burst of buyers on two nodes, with 50% of messages duplicated and 50% delayed.',
    // Only about one run in three catches a program that applies stale messages, so this needs many seeds.
    seeds: 14,
    plan(rng) {
      const sellers = toShuffled(rng, replicaIds).slice(0, 2)
      const from = randInt(rng, 100, 600)
      const buys = sellers.flatMap((seller) => buysAt([seller], from, from + 1800, 50))
      return planSale(60, buys, { duplicate: 0.5, reorder: 0.5, reorderMs: 200 })
    },
  },
  generatedScenario({
    name: 'generated-lone-buyers',
    runs: basicRuns,
    faultModel: { ...cluster, maxRequests: 60 },
    workload: planLoneBuyers,
  }),
  generatedScenario({
    runs: [...standardRuns, 'small', ...extraRuns],
    faultModel: {
      ...cluster,
      maxPhases: 3,
      partitions: { durationMs: { min: 300, max: 30_000 }, oneWay: true },
      loss: 0.2,
      duplicate: 0.1,
      reorder: { probability: 0.2, maxDelayMs: 200 },
    },
    workload: planRush,
  }),
  {
    name: 'overtaken-requests',
    title:
      "Two nodes and 12 seats; buyers arrive one at a time, and a node's later messages overtake its first.",
    plan: planOvertakenRequests,
  },
]

export const limitRuns: LimitRuns = {
  // Half of the seats must move, which takes either large totals or many transfers.
  seats: {
    judgedAs: 'generated',
    plan: (seats) => planSale(seats, buyEverySeat('n1', 0, seats), { nodes: nodeIds(2) }),
  },
  // n1 sells out, and its requests reach n2. The seats that n2 sends are lost until the partition heals.
  partition: {
    judgedAs: 'generated',
    plan(seconds) {
      const seats = 40
      const from = 200
      const to = from + 1000 * seconds
      const secondFrom = to + 2000
      const secondTo = to + 3000
      const buys = [
        // n1's share, and two more.
        ...buysAt(['n1'], from + 10, from + 10 * (seats / 2), 10),
        ...buysAt(['n1'], from + 400, from + 500, 100),
        // Hundreds of requests for seats time out. They come late, because a program may retry each one until the heal.
        ...buysAt(['n1'], to - 30 * seconds, to, 100),
        // The second partition loses the seats that n1 sends back, and n1 must recover them while it's busy.
        ...buysAt(['n2'], secondFrom + 100, secondFrom + 200, 100),
        ...buyEverySeat('n1', secondFrom, seats / 2 + 2),
      ]
      return planSale(seats, buys, {
        nodes: nodeIds(2),
        faults: [
          partition('n2 to n1', from, to, partitionOneWay(['n2'], ['n1'])),
          partition('n1 to n2', secondFrom, secondTo, partitionOneWay(['n1'], ['n2'])),
        ],
      })
    },
  },
}

export const problem: Problem = {
  name: 'Never oversells',
  plan: () =>
    planSale(3, [...buysAt(['n1'], 300, 900, 200), ...buysAt(['n2'], 400, 1000, 200)], {
      nodes: nodeIds(3),
      faults: [partition('halves', 200, 1200, partitionInHalf(nodeIds(3)))],
    }),
  *evaluate(run) {
    const seats = countSeats(run)
    const sales = findSales(run)
    if (sales.length <= seats) return
    yield fail({
      reason: 'oversold',
      message:
        `During a partition, the nodes sold ${sales.length} tickets for ${seats} seats. ` +
        "Merging their counts afterward can't undo a sale.",
      steps: [
        ...run.events('partition').map(step.fault),
        ...sales.map(({ node, sent }, i) => {
          const soldSoFar = i + 1
          return step.event(
            (sent.reply ?? sent).event,
            `${node} sold a ticket, which made ${soldSoFar} in total.`,
          )
        }),
      ],
    })
  },
}
