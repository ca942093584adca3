import type { CoverageGoal, ReplySchemas, Scenario, ScriptStep } from '#checks'
import {
  broadcastContract,
  broadcastReplySchemas,
  broadcastRequest,
  buildPeriodicPlan,
  buildStorageScript,
  fullMeshTopology,
  gridTopology,
  lineTopology,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  randomTree,
  readAllNodes,
  ringTopology,
  starTopology,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Contract, PlanDraft, Topology, Value } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'

export const contract: Contract = { ...broadcastContract, tree_info: {} }

export const answers: ReplySchemas = {
  ...broadcastReplySchemas,
  tree_info: { type: 'tree_info_ok', fields: ['neighbors', 'message_count'] },
}

const alone = { type: 'tree_info_ok', neighbors: [], message_count: 0 }

export const script: ScriptStep[] = [
  { request: { type: 'tree_info' }, expect: alone },
  ...buildStorageScript(''),
  { request: { type: 'tree_info' }, expect: alone },
]

/** From here on the tree stands; the topology comes at 0 ms. */
const firstAt = 1000
/** The longest way through the largest tree allowed takes 560 ms. */
const settleMs = 2000
/** Longer than a client's patience, so that a missing answer shows. */
const lingerMs = 5100
/** Flooding all values through the largest of the networks would take some 120,000. */
const caps = { messages: 30_000 }

const infos = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'tree_info')

/** The same network with its names dealt out anew, so that neither names nor their order tell a node's place in it. */
function renamed(random: Rng, topology: Topology): Topology {
  const ids = Object.keys(topology)
  const dealt = toShuffled(random, ids)
  const names = new Map(ids.map((id, index) => [id, dealt[index] as string]))
  const nameOf = (id: string) => names.get(id) as string
  return Object.fromEntries(
    toShuffled(random, ids).map((id) => [nameOf(id), (topology[id] ?? []).map(nameOf)]),
  )
}

/** Every node is asked for its tree before the values and after them; meanwhile some of them, when values are on their way. */
function overlayPlan(topology: Topology, values: TimedRequest[], asks: TimedRequest[]): PlanDraft {
  const nodes = Object.keys(topology)
  const finalAt = Math.max(...values.map(({ at }) => at)) + settleMs
  const requests = [
    ...infos(firstAt, nodes),
    ...values,
    ...asks,
    ...infos(finalAt, nodes),
    ...readAllNodes(finalAt, nodes),
  ]
  return buildPeriodicPlan(nodes, requests, { contract, topology, caps, until: finalAt + lingerMs })
}

/** Values from these many nodes, one each, less than a hop apart; some of them once more, there and elsewhere. */
function story(
  random: Rng,
  topology: Topology,
  origins: number,
): { values: TimedRequest[]; asks: TimedRequest[] } {
  const nodes = Object.keys(topology)
  const from = toShuffled(random, nodes).slice(0, origins)
  const values = randomDistinctValues(random, origins).map((message, index) =>
    broadcastRequest(firstAt + 100 + 7 * index, from[index] as string, message),
  )
  const [first, second] = [values[0], values.at(-1)] as [TimedRequest, TimedRequest]
  const endAt = second.at + 1000
  const repeats = [
    // While the value is on its way, at the node where it started.
    { ...first, at: first.at + 3 },
    { ...first, at: endAt },
    { ...second, at: endAt + 20, node: pickRandom(random, nodes) },
    // A text beside the number that reads the same.
    broadcastRequest(endAt + 40, pickRandom(random, nodes), String(first.body.message)),
  ]
  const asks = Array.from({ length: 2 * Math.min(nodes.length, 12) }, (_, index) =>
    infos(firstAt + 110 + 11 * index + randInt(random, 0, 9), [pickRandom(random, nodes)]),
  ).flat()
  return { values: [...values, ...repeats], asks }
}

function planOf(random: Rng, topology: Topology, origins: number): PlanDraft {
  const { values, asks } = story(random, topology, Math.min(origins, Object.keys(topology).length))
  return overlayPlan(topology, values, asks)
}

/** Two networks with no way between them, for whoever relies on the map. */
function islands(random: Rng, size: number): Topology {
  const topology = randomTree(random, size)
  const inland = new Set(toShuffled(random, Object.keys(topology)).slice(0, Math.floor(size / 2)))
  return Object.fromEntries(
    Object.entries(topology).map(([id, others]) => [
      id,
      others.filter((other) => inland.has(id) === inland.has(other)),
    ]),
  )
}

const maps: ((random: Rng, size: number) => Topology)[] = [
  (_, size) => lineTopology(size),
  (_, size) => starTopology(size),
  (random, size) => randomTree(random, size),
  (_, size) => fullMeshTopology(size),
]

const asksOnTheWay: CoverageGoal = {
  name: 'a node is asked for its tree between the first copy that it sends and the last',
  isMet({ index }) {
    const sends = new Map<string, number[]>()
    for (const { event } of index.serverMessages)
      sends.set(event.src, [...(sends.get(event.src) ?? []), event.at])
    // A program that sends nothing exercises nothing, and is found out by what is missing.
    if (sends.size === 0) return true
    return index.operations.some(({ request, node, sent }) => {
      const at = sent.deliveries[0]?.at ?? 0
      const its = sends.get(node) ?? []
      return request.type === 'tree_info' && (its[0] ?? at) < at && at < (its.at(-1) ?? 0)
    })
  },
}

const oddValues: Value[] = [0, '', 'constructor', '__proto__', 'ü', -1, 2.5, '0']

export const scenarios: Scenario[] = [
  singleNodeScenario(script, contract),
  {
    name: 'pair',
    title: 'Two nodes; a value from each.',
    seeds: 1,
    plan: (random) => planOf(random, renamed(random, lineTopology(2)), 2),
  },
  {
    name: 'three',
    title: 'Three nodes, all of them neighbours on the map; a value from each.',
    seeds: 1,
    plan: (random) => planOf(random, renamed(random, ringTopology(3)), 3),
  },
  {
    name: 'odd-values',
    title: 'Four nodes; values such as 0, "" and "__proto__" from all of them.',
    seeds: 1,
    plan(random) {
      const topology = lineTopology(4)
      const values = toShuffled(random, oddValues).map((message, index) =>
        broadcastRequest(firstAt + 100 + 20 * index, `n${1 + (index % 4)}`, message),
      )
      return overlayPlan(topology, values, [])
    },
  },
  {
    name: 'islands',
    title: 'Nine nodes, on the map in two pieces; a value from each.',
    seeds: 1,
    plan: (random) => planOf(random, islands(random, 9), 9),
  },
  {
    name: 'grid-25',
    title: 'Twenty-five nodes, on the map a square grid; a value from each.',
    seeds: 1,
    plan: (random) => planOf(random, gridTopology(5), 25),
    coverageGoals: [asksOnTheWay],
  },
  {
    name: 'line-25',
    title: 'Twenty-five nodes, named in no order, on the map a line; a value from each.',
    seeds: 1,
    plan: (random) => planOf(random, renamed(random, lineTopology(25)), 25),
    coverageGoals: [asksOnTheWay],
  },
  {
    name: 'any-size',
    title: 'Four to forty nodes, named in no order, with any map at all; values from up to twelve of them.',
    seeds: 4,
    plan(random, seed) {
      // The seeds of a grading count up, so that each sort of map is among any four.
      const map = maps[seed % maps.length] as (typeof maps)[number]
      return planOf(random, renamed(random, map(random, randInt(random, 4, 40))), 12)
    },
  },
  {
    name: 'star-100',
    title: 'A hundred nodes, named in no order, on the map all around one; values from twenty of them.',
    seeds: 1,
    plan: (random) => planOf(random, renamed(random, starTopology(100)), 20),
    coverageGoals: [asksOnTheWay],
  },
  {
    name: 'any-100',
    title: 'A hundred nodes, named in no order, on the map a random tree; one value.',
    // A tree that is drawn by dice may keep to the limits once, and hardly six times.
    seeds: 6,
    plan: (random) => planOf(random, renamed(random, randomTree(random, 100)), 1),
  },
]
