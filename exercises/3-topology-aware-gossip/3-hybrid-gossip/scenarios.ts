import {
  fail,
  findNodesMissingValue,
  findSendsTo,
  formatList,
  holds,
  type Problem,
  type Scenario,
  step,
} from '#checks'
import {
  broadcastRequest,
  buildPeriodicPlan,
  broadcastContract as contract,
  drawRequestBursts,
  type FaultSchedule,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  lineTopology,
  nodeIds,
  partitionInHalf,
  pickRandom,
  type Rng,
  randomBroadcasts,
  randomDistinctValues,
  readAllNodes,
  ringTopology,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, PlanDraft, Topology, Value } from '#trace'
import { hopMs, repairMs, startAt, warmUpEndsAt } from './bounds.ts'

const caps = { messages: 40_000, bytes: 60_000_000 }

/** Kept short: the final requests need no communication, and gossip is expensive to simulate. */
const lingerMs = 1100

type Workload = {
  topology: Topology
  values: TimedRequest[]
  faults?: Fault[]
  finalAt: number
  down?: string[]
}

/** Adds a final read of every live node. */
function buildPlan({ topology, values, faults = [], finalAt, down = [] }: Workload): PlanDraft {
  const nodes = Object.keys(topology)
  const liveNodes = nodes.filter((node) => !down.includes(node))
  const requests = [...values, ...readAllNodes(finalAt, liveNodes)]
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
  const backlog = schedule.nodes.length > 6 ? messages.slice(-1) : messages.slice(-16)
  const values = [
    // One write in ten repeats the previous value, which may give that value two origins.
    ...writers.map(({ at, node }, index) =>
      broadcastRequest(at, node, messages[index > 0 && rng() < 0.1 ? index - 1 : index] as Value),
    ),
    ...backlog.map((message, index) => broadcastRequest(backlogAt + 5 * index, survivor, message)),
  ]
  const topology = shuffleNodeOrder(rng, lineTopology(schedule.nodes.length))
  const faultFreeAt = schedule.endsAt
  return { ...buildPlan({ topology, values, down, finalAt: faultFreeAt + repairMs + 200 }), faultFreeAt }
}

export const scenarios: Scenario[] = [
  {
    name: 'three',
    title: 'Three nodes in a line, with one broadcast each and no faults.',
    seeds: 1,
    plan(rng) {
      const topology = lineTopology(3)
      const nodes = Object.keys(topology)
      const values = nodes.flatMap((node, index) =>
        randomBroadcasts(rng, [node], {
          count: 1,
          from: index === 0 ? startAt : warmUpEndsAt + 300 * index,
          everyMs: 0,
        }),
      )
      const duplicates = buildDuplicates(rng, nodes, values, warmUpEndsAt + 1500)
      return buildPlan({ topology, values: [...values, ...duplicates], finalAt: warmUpEndsAt + 3500 })
    },
  },
  {
    name: 'calm-25',
    title: '25 nodes in a grid topology, with 22 broadcasts, mostly 50 ms apart, and no faults.',
    seeds: 1,
    plan(rng) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      const first = randomBroadcasts(rng, nodes, { count: 1, from: startAt, everyMs: 0 })
      const values = [
        ...first,
        ...randomBroadcasts(rng, nodes, { count: 19, from: warmUpEndsAt, everyMs: 50 }),
      ]
      const duplicates = buildDuplicates(rng, nodes, values, warmUpEndsAt + 1500)
      return buildPlan({
        topology,
        values: [...values, ...duplicates],
        finalAt: warmUpEndsAt + 3500,
      })
    },
  },
  {
    name: 'long-values',
    title: 'Ten shuffled nodes, with 21 values of a few hundred characters each and no faults.',
    seeds: 1,
    plan(rng) {
      const topology = shuffleNodeOrder(rng, ringTopology(10))
      const values = randomLongValues(rng, 21).map((message, index) => {
        const at = index === 0 ? startAt : warmUpEndsAt + 60 * index
        return broadcastRequest(at, pickRandom(rng, Object.keys(topology)), message)
      })
      return buildPlan({ topology, values, finalAt: warmUpEndsAt + 3500 })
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
      return buildPlan({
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

export const problem: Problem = {
  task: '3.2',
  name: 'Every node gets the value once the network heals',
  plan() {
    const links = partitionInHalf(nodeIds(6))
    return {
      ...buildPlan({
        topology: fullMeshTopology(6),
        values: [broadcastRequest(1200, 'n1', 42)],
        faults: [{ kind: 'partition', name: 'halves', from: 1100, to: 3100, links }],
        finalAt: 7000,
      }),
      latency: { kind: 'constant', ms: 10 },
    }
  },
  evaluate(run) {
    const missing = findNodesMissingValue(run, '42')
    const [target = ''] = missing
    const sends = findSendsTo(run, 42, target)
    const last = sends.at(-1)
    if (last === undefined) return holds
    const heal = run.trace.events.find((event) => event.kind === 'heal')
    return fail({
      reason: 'fallback-lost',
      message: `A 2 s partition dropped every copy of 42 for ${formatList(missing)}. Five seconds after it healed, 42 was still missing there.`,
      value: 42,
      steps: [
        ...sends.slice(0, 3).map((sent) => step.sent(sent, 42)),
        heal && step.fault(heal),
        step.missing(heal?.at ?? last.event.at, `No node sent 42 to ${target} again.`, {
          node: last.event.src,
          value: 42,
        }),
      ],
    })
  },
}
