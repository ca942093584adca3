import type { Scenario } from '#checks'
import {
  broadcastRequest,
  buildPeriodicPlan,
  drawRequestBursts,
  edgeCaseValues,
  type FaultSchedule,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  lineTopology,
  nodeIds,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  readAllNodes,
  ringTopology,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, PlanDraft, Topology, Value } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { contract, hopMs, repairMs } from './bounds.ts'
import { script } from './script.ts'

const caps = { messages: 40_000, bytes: 60_000_000 }

const startAt = 1000
/** The gap after the first broadcast, which protocols like Plumtree use to build their tree. */
const warmUpMs = 1000
/** Kept short: the final requests need no communication, and gossip is expensive to simulate. */
const lingerMs = 1100

function requestDeliveryInfo(at: number, node: string, value: Value): TimedRequest {
  return { at, node, body: { type: 'delivery_info', value } }
}

const requestStats = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'hybrid_stats')

type Workload = {
  topology: Topology
  values: TimedRequest[]
  faults?: Fault[]
  finalAt: number
  down?: string[]
}

/** Adds queries before and during the broadcasts, and finally queries every live node about every value. */
function buildPlan(rng: Rng, workload: Workload): PlanDraft {
  const { topology, values, faults = [], finalAt, down = [] } = workload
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

const network = {
  latency: { kind: 'constant', ms: hopMs },
  startMs: { min: startAt + 200, max: startAt + 1000 },
  maxPhases: 2,
  loss: 0.1,
} as const

function buildFaultWorkload(rng: Rng, schedule: FaultSchedule): PlanDraft {
  const down = schedule.network.faults.flatMap((fault) => (fault.kind === 'crash' ? fault.node : []))
  // A node that is partitioned and then crashes would take its values with it, so only survivors get writes.
  const writers = drawRequestBursts(rng, schedule).flatMap(({ at, nodes }) =>
    nodes
      .filter((node) => !down.includes(node))
      .slice(0, 3)
      .map((node) => ({ at: Math.max(at, startAt), node })),
  )
  const survivor = pickRandom(
    rng,
    schedule.nodes.filter((node) => !down.includes(node)),
  )
  // A backlog at one node exposes gossip that carries only the most recent values.
  const backlogAt = pickRandom(rng, schedule.phases).from + 50
  const messages = randomDistinctValues(rng, writers.length + 16)
  const backlog = schedule.nodes.length > 6 ? messages.slice(-1) : [...messages.slice(-16), ...edgeCaseValues]
  const values = [
    // One write in ten repeats the previous value, which may give that value two origins.
    ...writers.map(({ at, node }, index) =>
      broadcastRequest(at, node, messages[index > 0 && rng() < 0.1 ? index - 1 : index] as Value),
    ),
    ...backlog.map((message, index) => broadcastRequest(backlogAt + 5 * index, survivor, message)),
  ]
  const topology = shuffleNodeOrder(rng, lineTopology(schedule.nodes.length))
  const calmAt = schedule.endsAt
  return { ...buildPlan(rng, { topology, values, down, finalAt: calmAt + repairMs + 200 }), calmAt }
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
  generatedScenario({
    seeds: 4,
    faultModel: {
      ...network,
      nodes: { min: 3, max: 6 },
      partitions: { durationMs: { min: 1000, max: 60_000 } },
    },
    workload: buildFaultWorkload,
  }),
  // Gossip in a large cluster is expensive to simulate, so its partitions are short.
  generatedScenario({
    name: 'generated-large',
    seeds: 1,
    faultModel: {
      ...network,
      nodes: { min: 7, max: 25 },
      partitions: { durationMs: { min: 200, max: 4000 } },
      crashes: { maxCount: 2 },
    },
    workload: buildFaultWorkload,
  }),
]
