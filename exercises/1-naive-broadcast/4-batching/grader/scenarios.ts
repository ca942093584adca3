import { groupBy, pairwise } from '#checks'
import {
  broadcastContract,
  broadcastDefaults,
  broadcastReplySchemas,
  broadcastRequest,
  type ClientRequest,
  type CoverageGoal,
  createLimitRuns,
  definePlans,
  drawLogUniform,
  fullMeshTopology,
  generatedScenario,
  lineTopology,
  nodeIds,
  pickInTurn,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  replaceShapes,
  ringTopology,
  type Scenario,
  standardRuns,
  times,
} from '#scenarios'
import type { Contract, Latency, Topology } from '#trace'
import {
  drawQueries,
  drawTopology,
  findQuietTimes,
  reliableNetwork,
  sortByTime,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import { longStreamScenario } from '../../../shared/scenarios.ts'
import { type BatchLimits, defaultLimits } from './checks.ts'

export const contract: Contract = {
  ...broadcastContract,
  configure: { max_batch: 'integer', max_delay_ms: 'integer' },
}

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  configure: { type: 'configure_ok', fields: {} },
}

const latency: Latency = { kind: 'uniform', min: 5, max: 20 }

/**
 * The cap stops message storms: flooding 200 values takes 3,200 messages, or 4,000 with echoes. A run ends 5.1 s after
 * the last broadcast, just past the client timeout.
 */
const plan = definePlans({
  ...broadcastDefaults,
  contract,
  latency,
  caps: { messages: 20_000 },
  lingerMs: 4100,
})

function configureAll(at: number, nodes: string[], getLimits: () => BatchLimits): ClientRequest[] {
  return nodes.map((node) => {
    const { maxBatch, maxDelayMs } = getLimits()
    return { at, node, body: { type: 'configure', max_batch: maxBatch, max_delay_ms: maxDelayMs } }
  })
}

/** Broadcasts a different random value in each slot. */
function fillSlots(rng: Rng, slots: { at: number; node: string }[]): ClientRequest[] {
  const values = randomDistinctValues(rng, slots.length)
  return slots.map(({ at, node }, index) => broadcastRequest(at, node, values[index] as number))
}

/** A value every 5 ms for a second. Its cost and latency are reported, so the flush timers must be out of phase. */
export function planSteadyLoad(rng: Rng, topology: Topology, limits?: BatchLimits) {
  const nodes = Object.keys(topology)
  // A later `configure` would restart the timers in lockstep.
  const configure = limits
    ? configureAll(0, nodes, () => limits).map((request) => ({ ...request, isSetup: true }))
    : []
  const writes = randomBroadcasts(rng, nodes, { count: 200, from: 100, everyMs: 5 })
  return plan({ topology, requests: [...configure, ...writes], startSpreadMs: 1000 })
}

/**
 * The node stays down. The run ends before an RPC sent at the crash can time out, because crash tolerance is optional
 * and an unhandled timeout would fail the program.
 */
function planCrash(size: number, requests: ClientRequest[], { node, at }: { node: string; at: number }) {
  return plan({
    topology: fullMeshTopology(size),
    requests,
    faults: [{ kind: 'crash', node, at }],
    readAt: 'never',
    until: at + 900,
  })
}

const batchingGoal: CoverageGoal = {
  name: 'a node receives a second value before it must flush the first',
  isMet: (run) =>
    [...groupBy(run.requests('broadcast'), ({ node }) => node).values()].some((writes) =>
      pairwise(writes).some(([a, b]) => b.invokedAt < a.invokedAt + defaultLimits.maxDelayMs),
    ),
}

export const scenarios: Scenario[] = [
  {
    name: 'mesh-5',
    title: 'A full mesh of five nodes; 200 values in one second, at random nodes.',
    seeds: 3,
    coverageGoals: [batchingGoal],
    plan: (rng) => planSteadyLoad(rng, fullMeshTopology(5)),
  },
  {
    name: 'line-of-5',
    title: 'Five nodes in a line; 200 values in one second, at random nodes.',
    coverageGoals: [batchingGoal],
    plan: (rng) => planSteadyLoad(rng, lineTopology(5)),
  },
  {
    // A line is already a tree, so only batching saves messages. The bursts fill the batches of a program that flushes
    // well before its deadline, as Nagle's algorithm does.
    name: 'line-bursts',
    title: 'Five nodes in a line; 200 values in one second, in two bursts of 100 ms.',
    coverageGoals: [batchingGoal],
    plan(rng) {
      const slots = [100, 600].flatMap((from) => {
        const node = pickRandom(rng, nodeIds(5))
        return times(100, (index) => ({ at: from + index, node }))
      })
      return plan({ topology: lineTopology(5), requests: fillSlots(rng, slots) })
    },
  },
  {
    name: 'single-value',
    title: 'A single value, in a ring of four nodes or at a node with no neighbors.',
    seeds: 2,
    plan(rng, run) {
      const topology = pickInTurn(run.index, [ringTopology(4), lineTopology(1)])
      return plan({ topology, requests: fillSlots(rng, [{ at: 100, node: 'n1' }]) })
    },
  },
  {
    name: 'trickle',
    title: 'Five nodes in a line; one receives eight values less than 50 ms apart.',
    seeds: 3,
    coverageGoals: [batchingGoal],
    plan(rng) {
      const node = pickRandom(rng, nodeIds(5))
      let at = 100
      const requests = randomDistinctValues(rng, 8).map((value) => {
        at += randInt(rng, 25, 45)
        return broadcastRequest(at, node, value)
      })
      return plan({ topology: lineTopology(5), requests })
    },
  },
  {
    name: 'configured',
    title:
      'Five nodes in a line. Their limits are lowered, raised and lowered again, with writes in between.',
    seeds: 3,
    plan(rng) {
      const high = { maxBatch: randInt(rng, 12, 16), maxDelayMs: randInt(rng, 80, 200) }
      const drawLow = () => ({ maxBatch: randInt(rng, 1, 5), maxDelayMs: randInt(rng, 10, 40) })
      const maxBatch = randInt(rng, 2, 5)
      const configure = [
        ...configureAll(50, nodeIds(5), drawLow),
        ...configureAll(1000, nodeIds(5), () => high),
        ...configureAll(3000, nodeIds(5), drawLow),
        // A full batch leaves early between these two, so its slow timer may still be pending afterward.
        ...configureAll(3300, ['n1'], () => ({ maxBatch, maxDelayMs: 500 })),
        ...configureAll(3350, ['n1'], () => ({ maxBatch, maxDelayMs: 10 })),
      ]
      const writes = fillSlots(rng, [
        ...times(8, () => ({ at: 200, node: 'n1' })),
        { at: 230, node: 'n5' },
        ...times(high.maxBatch, () => ({ at: 1200, node: 'n2' })),
        { at: 2000, node: 'n2' },
        { at: 3001, node: 'n3' },
        ...times(maxBatch, () => ({ at: 3310, node: 'n1' })),
        { at: 3360, node: 'n1' },
      ])
      return plan({ topology: lineTopology(5), requests: [...configure, ...writes] })
    },
  },
  {
    name: 'same-value-twice',
    title: 'Five nodes in a line; the same value is broadcast at two nodes, and again after it has spread.',
    seeds: 2,
    plan(rng) {
      const [value = 0] = randomDistinctValues(rng, 1)
      const repeats = ['n2', 'n4'].map((node) => broadcastRequest(100 + randInt(rng, 1, 40), node, value))
      return plan({
        topology: lineTopology(5),
        requests: [...[100, 1000].map((at) => broadcastRequest(at, 'n2', value)), ...repeats],
      })
    },
  },
  {
    name: 'crash-after-ack',
    title: 'A full mesh of five nodes; one crashes 1 ms after receiving a value.',
    plan(rng) {
      const [value = 0] = randomDistinctValues(rng, 1)
      const node = pickRandom(rng, nodeIds(5))
      return planCrash(5, [broadcastRequest(100, node, value)], { node, at: 101 })
    },
  },
  generatedScenario({
    runs: replaceShapes(standardRuns, { large: 'largest' }),
    faultModel: { ...reliableNetwork, latency },
    workload(rng, swarm) {
      const { nodes, slots } = swarm
      // Larger clusters get shorter delays, so that a value crosses even a line within 3 s.
      const drawLimits = () => ({
        maxBatch: drawLogUniform(rng, { min: 1, max: 100 }),
        maxDelayMs: drawLogUniform(rng, { min: 10, max: Math.min(500, Math.floor(2500 / nodes.length)) }),
      })
      const configure = findQuietTimes(swarm, 5000).flatMap((at) =>
        configureAll(at, nodes, drawLimits).filter(() => rng() < 0.6),
      )
      const requests = sortByTime([
        ...configure,
        ...toBroadcasts(slots),
        ...drawQueries(rng, slots, ['read']),
      ])
      return plan({ topology: drawTopology(rng, nodes.length), requests, settleMs: 3000 })
    },
  }),
  generatedScenario({
    name: 'generated-crash',
    runs: ['small', 'small', 'allValues'],
    // The stream lasts over a second, so that even a program that delays its replies acknowledges some values.
    faultModel: {
      nodes: { min: 3, max: 5 },
      latency,
      startMs: { min: 1250, max: 1349 },
      maxPhases: 1,
      crashes: { maxCount: 1 },
    },
    workload(rng, { nodes, phases: [phase] }) {
      const node = nodes.find((id) => !phase?.liveNodes.includes(id)) ?? 'n1'
      const at = phase?.from ?? 0
      const slots = times(Math.ceil((at - 100) / 10), (index) => ({ at: 100 + 10 * index, node }))
      return planCrash(nodes.length, fillSlots(rng, slots), { node, at })
    },
  }),
  longStreamScenario(2 * defaultLimits.maxDelayMs, plan),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  spreadMs: 3000,
  plan: (script) =>
    plan({ ...toBroadcastSetup(script), topology: fullMeshTopology(script.nodes.length), settleMs: 3000 }),
})
