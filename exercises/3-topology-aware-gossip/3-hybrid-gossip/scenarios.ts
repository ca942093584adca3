import { activePartitionAt, findPartitions, type Scenario, type ScriptStep } from '#checks'
import {
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
  edgeCaseValues,
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  readAllNodes,
  readStep,
  ringTopology,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, PlanDraft, Topology, Value } from '#trace'
import { messageLossGoal, singleNodeScenario } from '../../shared-scenarios.ts'
import { contract, hopMs, repairMs } from './bounds.ts'

const caps = { messages: 40_000, bytes: 60_000_000 }

const startAt = 1000
/** The gap after the first broadcast, which protocols like Plumtree use to build their tree. */
const warmUpMs = 1000
/** Kept short: the final requests need no communication, and gossip is expensive to simulate. */
const lingerMs = 1100

const expectClientValue = (value: Value): ScriptStep => ({
  request: { type: 'delivery_info', value },
  expect: { type: 'delivery_info_ok', value, delivered_via: 'tree', hops: 0 },
})
const expectNotFound = (value: Value): ScriptStep => ({
  request: { type: 'delivery_info', value },
  expect: ({ type, code }) =>
    type === 'error' && code === 20
      ? undefined
      : "expected error 20, because the node doesn't have this value",
})
const expectStats = (count: number): ScriptStep => ({
  request: { type: 'hybrid_stats' },
  expect: { type: 'hybrid_stats_ok', tree_deliveries: count, gossip_deliveries: 0, total: count },
})

/** Runs on a single node, so every value comes from a client. */
export const script: ScriptStep[] = [
  expectStats(0),
  expectNotFound(7),
  ...edgeCaseValues.flatMap((message, index): ScriptStep[] => [
    expectNotFound(message),
    broadcastStep(message),
    expectClientValue(message),
    expectStats(index + 1),
  ]),
  // A duplicate must not change the stats.
  broadcastStep(''),
  expectStats(edgeCaseValues.length),
  readStep(edgeCaseValues),
  expectNotFound('constructor '),
]

function requestDeliveryInfo(at: number, node: string, value: Value): TimedRequest {
  return { at, node, body: { type: 'delivery_info', value } }
}

const requestStats = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'hybrid_stats')

type Workload = {
  topology: Topology
  values: TimedRequest[]
  faults?: Fault[]
  loss?: number
  finalAt: number
  down?: string[]
}

/** Adds queries before and during the broadcasts, and finally queries every live node about every value. */
function buildPlan(rng: Rng, workload: Workload): PlanDraft {
  const { topology, values, faults = [], loss, finalAt, down = [] } = workload
  const nodes = Object.keys(topology)
  const liveNodes = nodes.filter((node) => !down.includes(node))
  const distinctValues = [...new Set(values.map(({ body }) => body.message as Value))]
  const from = Math.min(...values.map(({ at }) => at))
  const to = Math.max(...values.map(({ at }) => at))
  const probes = Array.from({ length: 24 }, () => randInt(rng, from, to + 100)).flatMap((at, index) =>
    index % 2 === 0
      ? requestStats(at, [pickRandom(rng, liveNodes)])
      : [requestDeliveryInfo(at, pickRandom(rng, liveNodes), pickRandom(rng, distinctValues))],
  )
  const requests = [
    ...requestStats(startAt - 50, nodes),
    requestDeliveryInfo(startAt - 40, pickRandom(rng, nodes), pickRandom(rng, distinctValues)),
    ...values,
    ...probes,
    ...requestStats(finalAt, liveNodes),
    ...distinctValues.flatMap((value) => liveNodes.map((node) => requestDeliveryInfo(finalAt, node, value))),
    ...readAllNodes(finalAt, liveNodes),
  ]
  return buildPeriodicPlan(nodes, requests, {
    contract,
    caps,
    topology,
    faults,
    latency: { kind: 'constant', ms: hopMs },
    ...(loss === undefined ? {} : { loss }),
    until: finalAt + lingerMs,
  })
}

/** Rebroadcasts the first two values. */
function buildDuplicates(
  rng: Rng,
  nodes: readonly string[],
  values: TimedRequest[],
  at: number,
): TimedRequest[] {
  const [first, second] = values as [TimedRequest, TimedRequest]
  return [
    { ...first, at },
    { ...(second ?? first), at: at + 30, node: pickRandom(rng, nodes) },
  ]
}

function shuffleNodeOrder(rng: Rng, topology: Topology): Topology {
  return Object.fromEntries(toShuffled(rng, Object.keys(topology)).map((id) => [id, topology[id] ?? []]))
}

/** Long values make the rest of a message negligible in size. */
function randomLongValues(rng: Rng, count: number): string[] {
  return randomDistinctValues(rng, count).map((number) => `${number} `.repeat(40))
}

/** The workload for comparing a program with the reference implementations. */
export function buildComparisonPlan(rng: Rng): PlanDraft {
  const topology = gridTopology(5)
  const nodes = Object.keys(topology)
  const values = randomBroadcasts(rng, nodes, { count: 20, from: startAt, everyMs: 100 })
  const reads = values.map(
    ({ at }): TimedRequest => ({ at: at + 50, node: pickRandom(rng, nodes), body: { type: 'read' } }),
  )
  return buildPeriodicPlan(nodes, [...values, ...reads], {
    contract,
    caps,
    topology,
    latency: { kind: 'constant', ms: hopMs },
    until: startAt + 5000,
  })
}

export const scenarios: Scenario[] = [
  singleNodeScenario(script, contract, { caps, until: 30_000 }),
  {
    name: 'three',
    title: 'Three nodes in a line, with one broadcast each and no faults.',
    seeds: 1,
    plan(rng) {
      const topology = lineTopology(3)
      const nodes = Object.keys(topology)
      const values = nodes.flatMap((node, index) =>
        randomBroadcasts(rng, [node], { count: 1, from: startAt + 300 * index, everyMs: 0 }),
      )
      const duplicates = buildDuplicates(rng, nodes, values, startAt + 1500)
      return buildPlan(rng, { topology, values: [...values, ...duplicates], finalAt: startAt + 3500 })
    },
  },
  {
    name: 'odd-values',
    title: 'Four nodes broadcast edge-case values such as 0, "" and "__proto__", with no faults.',
    seeds: 1,
    plan(rng) {
      const topology = fullMeshTopology(4)
      const values = toShuffled(rng, edgeCaseValues).map((message, index) =>
        broadcastRequest(startAt + 40 * index, `n${1 + (index % 4)}`, message),
      )
      return buildPlan(rng, { topology, values, finalAt: startAt + 2500 })
    },
  },
  {
    name: 'calm-25',
    title: '25 nodes in a grid topology, with 23 broadcasts, mostly 50 ms apart, and no faults.',
    seeds: 1,
    plan(rng) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      const first = randomBroadcasts(rng, nodes, { count: 1, from: startAt, everyMs: 0 })
      const values = [
        ...first,
        ...randomBroadcasts(rng, nodes, { count: 19, from: startAt + warmUpMs, everyMs: 50 }),
      ]
      const numericString = broadcastRequest(
        startAt + warmUpMs + 1000,
        pickRandom(rng, nodes),
        String(first[0]?.body.message),
      )
      const duplicates = buildDuplicates(rng, nodes, values, startAt + warmUpMs + 1500)
      return buildPlan(rng, {
        topology,
        values: [...values, numericString, ...duplicates],
        finalAt: startAt + warmUpMs + 3500,
      })
    },
  },
  {
    name: 'long-values',
    title: 'Ten shuffled nodes, with 21 values of a few hundred characters each and no faults.',
    seeds: 1,
    plan(rng) {
      const topology = shuffleNodeOrder(rng, ringTopology(10))
      // The first value may spread before there is a tree, so it must be less than 5% of the total.
      const values = randomLongValues(rng, 21).map((message, index) => {
        const at = index === 0 ? startAt : startAt + warmUpMs + 60 * index
        return broadcastRequest(at, pickRandom(rng, Object.keys(topology)), message)
      })
      return buildPlan(rng, { topology, values, finalAt: startAt + warmUpMs + 3500 })
    },
  },
  {
    name: 'crash-7',
    title:
      'Seven nodes. A different pair crashes permanently in each run, with broadcasts before, during and after.',
    // Four runs crash every node at least once, so any tree loses an internal node.
    seeds: 4,
    plan(rng, seed) {
      const topology = fullMeshTopology(7)
      const nodes = nodeIds(7)
      const down = [0, 1].map((offset) => nodes[(2 * (seed % 4) + offset) % 7] as string)
      const liveNodes = nodes.filter((node) => !down.includes(node))
      const before = nodes.flatMap((node, index) =>
        randomBroadcasts(rng, [node], { count: 1, from: startAt + 40 * index, everyMs: 0 }),
      )
      const after = randomBroadcasts(rng, liveNodes, { count: 12, from: 2950, everyMs: 100 })
      const faults = down.map((node, index): Fault => ({ kind: 'crash', node, at: 3000 + 500 * index }))
      return buildPlan(rng, {
        topology,
        values: [...before, ...after],
        faults,
        down,
        finalAt: 4050 + repairMs + 200,
      })
    },
  },
  {
    name: 'loss-25',
    title: '25 nodes with 10% message loss.',
    seeds: 1,
    plan(rng) {
      const topology = shuffleNodeOrder(rng, lineTopology(25))
      const values = randomBroadcasts(rng, Object.keys(topology), {
        count: 15,
        from: startAt,
        everyMs: 70,
      })
      return buildPlan(rng, { topology, values, loss: 0.1, finalAt: startAt + 980 + repairMs + 200 })
    },
    coverageGoals: [
      {
        ...messageLossGoal,
        isMet: (run) => run.index.serverMessages.length === 0 || messageLossGoal.isMet(run),
      },
    ],
  },
  {
    name: 'cut-10',
    title: 'Ten nodes, partitioned in half for 12 s while both sides accept many broadcasts.',
    // Long enough to expose programs that evict unreachable peers or gossip only their most recent values.
    seeds: 1,
    plan(rng) {
      const topology = fullMeshTopology(10)
      const order = toShuffled(rng, Object.keys(topology))
      const sides = [order.slice(0, 5), order.slice(5)]
      const values = randomDistinctValues(rng, 34).map((message, index) =>
        broadcastRequest(1700 + 350 * index, pickRandom(rng, sides[index % 2] as string[]), message),
      )
      const to = 14_000
      const faults: Fault[] = [
        { kind: 'partition', name: 'two halves', from: 2000, to, links: partitionInHalf(order) },
      ]
      return buildPlan(rng, { topology, values, faults, finalAt: to + repairMs + 200 })
    },
    coverageGoals: [
      {
        name: 'a broadcast is acknowledged during the partition',
        isMet: (run) =>
          run.index.operations.some(
            ({ request, reply }) =>
              request.type === 'broadcast' &&
              (reply === undefined || activePartitionAt(findPartitions(run), reply.at) !== undefined),
          ),
      },
    ],
  },
]
