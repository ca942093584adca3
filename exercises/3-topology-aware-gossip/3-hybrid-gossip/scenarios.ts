import { activePartitionAt, findPartitions, type Run, type Scenario, type ScriptStep } from '#checks'
import {
  edgeCaseValues as awkward,
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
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
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { contract, hopMs, repairMs } from './bounds.ts'

const caps = { messages: 40_000, bytes: 60_000_000 }

/** The topology comes at 0 ms; from here on values do. */
const firstAt = 1000
/** So long the first value has the network to itself. */
const aloneMs = 1000
/** The last questions are answered from memory, and every second of gossip is dear. */
const lingerMs = 1100

const ownValue = (value: Value): ScriptStep => ({
  request: { type: 'delivery_info', value },
  expect: { type: 'delivery_info_ok', value, delivered_via: 'tree', hops: 0 },
})
const unknown = (value: Value): ScriptStep => ({
  request: { type: 'delivery_info', value },
  expect: ({ type, code }) =>
    type === 'error' && code === 20
      ? undefined
      : 'the node does not know this value, so it should be error 20',
})
const stats = (known: number): ScriptStep => ({
  request: { type: 'hybrid_stats' },
  expect: { type: 'hybrid_stats_ok', tree_deliveries: known, gossip_deliveries: 0, total: known },
})

/** With a node that has nobody to talk to: all it knows it has from clients. */
export const script: ScriptStep[] = [
  stats(0),
  unknown(7),
  ...awkward.flatMap((message, index): ScriptStep[] => [
    unknown(message),
    { request: { type: 'broadcast', message }, expect: { type: 'broadcast_ok' } },
    ownValue(message),
    stats(index + 1),
  ]),
  // The same value again changes nothing.
  broadcastStep(''),
  stats(awkward.length),
  readStep(awkward),
  unknown('constructor '),
]

function asking(at: number, node: string, value: Value): TimedRequest {
  return { at, node, body: { type: 'delivery_info', value } }
}

const statsOf = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'hybrid_stats')

type Story = {
  topology: Topology
  values: TimedRequest[]
  faults?: Fault[]
  loss?: number
  finalAt: number
  down?: string[]
}

/** Statistics before anything happens, questions at random moments, and at the end everything of everybody. */
function planOf(random: Rng, story: Story): PlanDraft {
  const { topology, values, faults = [], loss, finalAt, down = [] } = story
  const nodes = Object.keys(topology)
  const up = nodes.filter((node) => !down.includes(node))
  const all = [...new Set(values.map(({ body }) => body.message as Value))]
  const from = Math.min(...values.map(({ at }) => at))
  const to = Math.max(...values.map(({ at }) => at))
  const onTheWay = Array.from({ length: 24 }, () => randInt(random, from, to + 100)).flatMap((at, index) =>
    index % 2 === 0
      ? statsOf(at, [pickRandom(random, up)])
      : [asking(at, pickRandom(random, up), pickRandom(random, all))],
  )
  const requests = [
    ...statsOf(firstAt - 50, nodes),
    asking(firstAt - 40, pickRandom(random, nodes), pickRandom(random, all)),
    ...values,
    ...onTheWay,
    ...statsOf(finalAt, up),
    ...all.flatMap((value) => up.map((node) => asking(finalAt, node, value))),
    ...readAllNodes(finalAt, up),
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

/** Some of these values once more, when everybody has them. */
function repeats(random: Rng, nodes: readonly string[], values: TimedRequest[], at: number): TimedRequest[] {
  const [first, second] = values as [TimedRequest, TimedRequest]
  return [
    { ...first, at },
    { ...(second ?? first), at: at + 30, node: pickRandom(random, nodes) },
  ]
}

/** The nodes in another order than that of their names. */
function reordered(random: Rng, topology: Topology): Topology {
  return Object.fromEntries(toShuffled(random, Object.keys(topology)).map((id) => [id, topology[id] ?? []]))
}

/** Values that are long, so that the rest of a message weighs little. */
function longValues(random: Rng, count: number): string[] {
  return randomDistinctValues(random, count).map((number) => `${number} `.repeat(40))
}

/** Twenty-five nodes and as many requests a second, to set programs side by side. */
export function glance(random: Rng): PlanDraft {
  const topology = gridTopology(5)
  const nodes = Object.keys(topology)
  const values = randomBroadcasts(random, nodes, { count: 20, from: firstAt, everyMs: 100 })
  const reads = values.map(
    ({ at }): TimedRequest => ({ at: at + 50, node: pickRandom(random, nodes), body: { type: 'read' } }),
  )
  return buildPeriodicPlan(nodes, [...values, ...reads], {
    contract,
    caps,
    topology,
    latency: { kind: 'constant', ms: hopMs },
    until: firstAt + 5000,
  })
}

export const scenarios: Scenario[] = [
  singleNodeScenario(script, contract, { caps, until: 30_000 }),
  {
    name: 'three',
    title: 'Three nodes in a row; a value from each, and nothing fails.',
    seeds: 1,
    plan(random) {
      const topology = lineTopology(3)
      const nodes = Object.keys(topology)
      const values = nodes.flatMap((node, index) =>
        randomBroadcasts(random, [node], { count: 1, from: firstAt + 300 * index, everyMs: 0 }),
      )
      const again = repeats(random, nodes, values, firstAt + 1500)
      return planOf(random, { topology, values: [...values, ...again], finalAt: firstAt + 3500 })
    },
  },
  {
    name: 'odd-values',
    title: 'Four nodes; values such as 0, "" and "__proto__" from all of them, and nothing fails.',
    seeds: 1,
    plan(random) {
      const topology = fullMeshTopology(4)
      const values = toShuffled(random, awkward).map((message, index) =>
        broadcastRequest(firstAt + 40 * index, `n${1 + (index % 4)}`, message),
      )
      return planOf(random, { topology, values, finalAt: firstAt + 2500 })
    },
  },
  {
    name: 'calm-25',
    title:
      'Twenty-five nodes, on the map a square grid; twenty-three values, most of them 50 ms apart, and nothing fails.',
    seeds: 1,
    plan(random) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      // Alone on its way the first value can show a network that grows its tree where it should be.
      const first = randomBroadcasts(random, nodes, { count: 1, from: firstAt, everyMs: 0 })
      const values = [
        ...first,
        ...randomBroadcasts(random, nodes, { count: 19, from: firstAt + aloneMs, everyMs: 50 }),
      ]
      const twin = broadcastRequest(
        firstAt + aloneMs + 1000,
        pickRandom(random, nodes),
        String(first[0]?.body.message),
      )
      const again = repeats(random, nodes, values, firstAt + aloneMs + 1500)
      return planOf(random, {
        topology,
        values: [...values, twin, ...again],
        finalAt: firstAt + aloneMs + 3500,
      })
    },
  },
  {
    name: 'long-values',
    title: 'Ten nodes, named in no order; twenty-one values of some hundred letters each, and nothing fails.',
    seeds: 1,
    plan(random) {
      const topology = reordered(random, ringTopology(10))
      // As in calm-25, the first value is less than 5 % of all: it may come before there is a tree.
      const values = longValues(random, 21).map((message, index) => {
        const at = index === 0 ? firstAt : firstAt + aloneMs + 60 * index
        return broadcastRequest(at, pickRandom(random, Object.keys(topology)), message)
      })
      return planOf(random, { topology, values, finalAt: firstAt + aloneMs + 3500 })
    },
  },
  {
    name: 'crash-7',
    title:
      'Seven nodes. Two of them crash for good, others in each run; the rest take values before, meanwhile and after.',
    // Four runs crash each node once at least, so that an inner node of the tree is among them, whatever the tree.
    seeds: 4,
    plan(random, seed) {
      const topology = fullMeshTopology(7)
      const nodes = nodeIds(7)
      const down = [0, 1].map((more) => nodes[(2 * (seed % 4) + more) % 7] as string)
      const up = nodes.filter((node) => !down.includes(node))
      const before = nodes.flatMap((node, index) =>
        randomBroadcasts(random, [node], { count: 1, from: firstAt + 40 * index, everyMs: 0 }),
      )
      const after = randomBroadcasts(random, up, { count: 12, from: 2950, everyMs: 100 })
      const faults = down.map((node, index): Fault => ({ kind: 'crash', node, at: 3000 + 500 * index }))
      return planOf(random, {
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
    title: 'Twenty-five nodes; a tenth of all messages between them is lost.',
    seeds: 1,
    plan(random) {
      const topology = reordered(random, lineTopology(25))
      const values = randomBroadcasts(random, Object.keys(topology), {
        count: 15,
        from: firstAt,
        everyMs: 70,
      })
      return planOf(random, { topology, values, loss: 0.1, finalAt: firstAt + 980 + repairMs + 200 })
    },
    coverageGoals: [
      {
        name: 'a message between nodes is lost',
        isMet: ({ trace, index }: Run) =>
          index.serverMessages.length === 0 ||
          trace.events.some((event) => event.kind === 'drop' && event.reason === 'loss'),
      },
    ],
  },
  {
    name: 'cut-10',
    title: 'Ten nodes, cut in two for twelve seconds while both sides take many values.',
    // Long enough that who strikes off whom it could not reach has nobody left on the other side, and with more values
    // than gossip that offers only the latest ones brings across.
    seeds: 1,
    plan(random) {
      const topology = fullMeshTopology(10)
      const order = toShuffled(random, Object.keys(topology))
      const sides = [order.slice(0, 5), order.slice(5)]
      const values = randomDistinctValues(random, 34).map((message, index) =>
        broadcastRequest(1700 + 350 * index, pickRandom(random, sides[index % 2] as string[]), message),
      )
      const to = 14_000
      const faults: Fault[] = [
        { kind: 'partition', name: 'two halves', from: 2000, to, links: partitionInHalf(order) },
      ]
      return planOf(random, { topology, values, faults, finalAt: to + repairMs + 200 })
    },
    coverageGoals: [
      {
        name: 'a value is acknowledged while the partition stands',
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
