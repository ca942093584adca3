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

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  tree_info: { type: 'tree_info_ok', fields: { neighbors: 'strings', message_count: 'integer' } },
}

const singleNodeInfo = { type: 'tree_info_ok', neighbors: [], message_count: 0 }

export const script: ScriptStep[] = [
  { request: { type: 'tree_info' }, expect: singleNodeInfo },
  ...buildStorageScript(''),
  { request: { type: 'tree_info' }, expect: singleNodeInfo },
]

/** Nodes receive the topology at 0 ms and must have built the tree by this time. */
const treeReadyAt = 1000
/** The longest allowed path in the largest tree takes 560 ms. */
const settleMs = 2000
/** Longer than the client timeout, so that missing replies are detected. */
const lingerMs = 5100
/** Stops programs that flood, which takes about 120,000 messages in the largest cluster. */
const caps = { messages: 30_000 }

const requestTreeInfo = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'tree_info')

/** Relabels and reorders the nodes, so that an ID reveals nothing about a node's position. */
function shuffleIds(rng: Rng, topology: Topology): Topology {
  const ids = Object.keys(topology)
  const shuffled = toShuffled(rng, ids)
  const names = new Map(ids.map((id, index) => [id, shuffled[index] as string]))
  const nameOf = (id: string) => names.get(id) as string
  return Object.fromEntries(toShuffled(rng, ids).map((id) => [nameOf(id), (topology[id] ?? []).map(nameOf)]))
}

/** Adds a `tree_info` request to every node before and after the broadcasts, and a final read. */
function buildPlan(topology: Topology, broadcasts: TimedRequest[], probes: TimedRequest[]): PlanDraft {
  const nodes = Object.keys(topology)
  const finalAt = Math.max(...broadcasts.map(({ at }) => at)) + settleMs
  const requests = [
    ...requestTreeInfo(treeReadyAt, nodes),
    ...broadcasts,
    ...probes,
    ...requestTreeInfo(finalAt, nodes),
    ...readAllNodes(finalAt, nodes),
  ]
  return buildPeriodicPlan(nodes, requests, { contract, topology, caps, until: finalAt + lingerMs })
}

/** Overlapping broadcasts from different origins, with duplicates and `tree_info` requests mixed in. */
function buildRandomPlan(rng: Rng, topology: Topology, maxOrigins: number): PlanDraft {
  const nodes = Object.keys(topology)
  const originCount = Math.min(maxOrigins, nodes.length)
  const origins = toShuffled(rng, nodes).slice(0, originCount)
  const broadcasts = randomDistinctValues(rng, originCount).map((message, index) =>
    broadcastRequest(treeReadyAt + 100 + 7 * index, origins[index] as string, message),
  )
  const [first, last] = [broadcasts[0], broadcasts.at(-1)] as [TimedRequest, TimedRequest]
  const endAt = last.at + 1000
  const repeats = [
    // A duplicate at the origin while the value is still in flight.
    { ...first, at: first.at + 3 },
    { ...first, at: endAt },
    { ...last, at: endAt + 20, node: pickRandom(rng, nodes) },
    // 7 and "7" must be treated as different values.
    broadcastRequest(endAt + 40, pickRandom(rng, nodes), String(first.body.message)),
  ]
  const probes = Array.from({ length: 2 * Math.min(nodes.length, 12) }, (_, index) =>
    requestTreeInfo(treeReadyAt + 110 + 11 * index + randInt(rng, 0, 9), [pickRandom(rng, nodes)]),
  ).flat()
  return buildPlan(topology, [...broadcasts, ...repeats], probes)
}

function disconnectedTopology(rng: Rng, size: number): Topology {
  const topology = randomTree(rng, size)
  const firstHalf = new Set(toShuffled(rng, Object.keys(topology)).slice(0, Math.floor(size / 2)))
  return Object.fromEntries(
    Object.entries(topology).map(([id, others]) => [
      id,
      others.filter((other) => firstHalf.has(id) === firstHalf.has(other)),
    ]),
  )
}

const topologyBuilders: ((rng: Rng, size: number) => Topology)[] = [
  (_, size) => lineTopology(size),
  (_, size) => starTopology(size),
  (rng, size) => randomTree(rng, size),
  (_, size) => fullMeshTopology(size),
]

const probedMidBroadcast: CoverageGoal = {
  name: 'a node receives "tree_info" between sending its first and last copies',
  isMet({ index }) {
    const sends = new Map<string, number[]>()
    for (const { event } of index.serverMessages)
      sends.set(event.src, [...(sends.get(event.src) ?? []), event.at])
    // A program that sends nothing can't meet this goal, and fails other checks anyway.
    if (sends.size === 0) return true
    return index.operations.some(({ request, node, sent }) => {
      const at = sent.deliveries[0]?.at ?? 0
      const sendTimes = sends.get(node) ?? []
      return request.type === 'tree_info' && (sendTimes[0] ?? at) < at && at < (sendTimes.at(-1) ?? 0)
    })
  },
}

const edgeCaseValues: Value[] = [0, '', 'constructor', '__proto__', 'ü', -1, 2.5, '0']

export const scenarios: Scenario[] = [
  singleNodeScenario(script, contract),
  {
    name: 'pair',
    title: 'Two nodes, with one broadcast each.',
    seeds: 1,
    plan: (rng) => buildRandomPlan(rng, shuffleIds(rng, lineTopology(2)), 2),
  },
  {
    name: 'three',
    title: 'Three fully connected nodes, with one broadcast each.',
    seeds: 1,
    plan: (rng) => buildRandomPlan(rng, shuffleIds(rng, ringTopology(3)), 3),
  },
  {
    name: 'odd-values',
    title: 'Four nodes broadcast edge-case values such as 0, "" and "__proto__".',
    seeds: 1,
    plan(rng) {
      const topology = lineTopology(4)
      const broadcasts = toShuffled(rng, edgeCaseValues).map((message, index) =>
        broadcastRequest(treeReadyAt + 100 + 20 * index, `n${1 + (index % 4)}`, message),
      )
      return buildPlan(topology, broadcasts, [])
    },
  },
  {
    name: 'islands',
    title: 'Nine nodes in a disconnected topology, with one broadcast each.',
    seeds: 1,
    plan: (rng) => buildRandomPlan(rng, disconnectedTopology(rng, 9), 9),
  },
  {
    name: 'grid-25',
    title: '25 nodes in a grid topology, with one broadcast each.',
    seeds: 1,
    plan: (rng) => buildRandomPlan(rng, gridTopology(5), 25),
    coverageGoals: [probedMidBroadcast],
  },
  {
    name: 'line-25',
    title: '25 shuffled nodes in a line topology, with one broadcast each.',
    seeds: 1,
    plan: (rng) => buildRandomPlan(rng, shuffleIds(rng, lineTopology(25)), 25),
    coverageGoals: [probedMidBroadcast],
  },
  {
    name: 'any-size',
    title: '4 to 40 shuffled nodes in various topologies, with broadcasts from up to 12.',
    seeds: 4,
    plan(rng, seed) {
      // Seeds are consecutive, so four runs cover all four topologies.
      const buildTopology = topologyBuilders[
        seed % topologyBuilders.length
      ] as (typeof topologyBuilders)[number]
      return buildRandomPlan(rng, shuffleIds(rng, buildTopology(rng, randInt(rng, 4, 40))), 12)
    },
  },
  {
    name: 'star-100',
    title: '100 shuffled nodes in a star topology, with broadcasts from 20.',
    seeds: 1,
    plan: (rng) => buildRandomPlan(rng, shuffleIds(rng, starTopology(100)), 20),
    coverageGoals: [probedMidBroadcast],
  },
  {
    name: 'any-100',
    title: '100 shuffled nodes in a random tree topology, with a single value.',
    // A randomly built overlay might meet the limits once by luck, but rarely six times.
    seeds: 6,
    plan: (rng) => buildRandomPlan(rng, shuffleIds(rng, randomTree(rng, 100)), 1),
  },
]
