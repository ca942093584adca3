import {
  activePartitionAt,
  type CoverageGoal,
  findPartitions,
  type Run,
  type Scenario,
  type ScriptStep,
} from '#checks'
import {
  broadcastObserver,
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
  buildScriptPlan,
  configureRequest,
  fullMeshTopology,
  gridTopology,
  isolateNode,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readAllNodes,
  readStep,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, Plan, PlanDraft, Topology } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract, fast, healWithinMs, slow } from './bounds.ts'
import { evenLoad } from './checks/configured-traffic.ts'
import { steadyLoad } from './scenarios/load.ts'

/** A flood whose messages are answered takes some 112,000 for the load. */
const caps = { messages: 130_000, events: 500_000, bytes: 80_000_000 }
const plain = { contract, caps, latency: { kind: 'constant' as const, ms: 100 } }
const perSecond = 100
/** The load of the limits: from 1 s on, for twenty. */
const loaded = { from: 1000, to: 21_000, perSecond }
/** The load with partitions: long enough for three of them. */
const cutLoad = { from: 1000, to: 13_000, perSecond }

const stats = (received: number, unique: number): ScriptStep => ({
  request: { type: 'gossip_stats' },
  expect: {
    type: 'gossip_stats_ok',
    broadcasts_received: received,
    gossip_messages_sent: 0,
    messages_per_op: 0,
    unique_messages: unique,
  },
})

/** With a node that has no peers: it sends nothing to anybody. */
export const script: ScriptStep[] = [
  readStep([]),
  stats(0, 0),
  broadcastStep(1),
  stats(1, 1),
  broadcastStep('1'),
  broadcastStep(1),
  stats(3, 2),
  { request: { type: 'configure', fanout: 3, gossip_interval_ms: 150 }, expect: { type: 'configure_ok' } },
  readStep([1, '1']),
  stats(3, 2),
]

const everyStats = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'gossip_stats')

function planOf(
  topology: Topology,
  { requests, ...more }: { requests: TimedRequest[]; until: number } & Partial<Plan>,
): PlanDraft {
  return buildPeriodicPlan(Object.keys(topology), requests, { ...plain, topology, ...more })
}

/** The load without faults, and two seconds more. */
function loadPlan(random: Rng, { from, to }: { from: number; to: number }): PlanDraft {
  const topology = gridTopology(5)
  const requests = steadyLoad(random, Object.keys(topology), { from, to, perSecond })
  return planOf(topology, { requests, until: to + 2000 })
}

/** Three seconds of the load: enough to set programs side by side. */
export function glance(random: Rng): PlanDraft {
  return loadPlan(random, { from: loaded.from, to: loaded.from + 3000 })
}

const turnedAt = 5000

/** One load in a hundred is too uneven to compare its halves, and would let any program pass. */
function knobLoad(random: Rng, nodes: string[]): TimedRequest[] {
  const load = steadyLoad(random, nodes, { from: 1000, to: 9000, perSecond })
  return evenLoad(load, turnedAt) === undefined ? knobLoad(random, nodes) : load
}

function cut(name: string, from: number, links: ReturnType<typeof partitionInHalf>): Fault {
  return { kind: 'partition', name, from, to: from + 3000, links }
}

const writesIntoCuts: CoverageGoal = {
  name: 'in each cut a value is acknowledged that cannot be everywhere',
  isMet(run: Run) {
    const cuts = findPartitions(run)
    const met = new Set(
      run.index.operations.flatMap(({ request, reply, invokedAt }) => {
        const standing = activePartitionAt(cuts, invokedAt)
        return request.type === 'broadcast' && reply !== undefined && standing !== undefined
          ? [standing.name]
          : []
      }),
    )
    return met.size === run.trace.plan.faults.length
  },
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node without peers, and a client that talks to it.',
    seeds: 1,
    plan() {
      const shared = { contract, observe: broadcastObserver }
      return buildScriptPlan(script, shared, { caps, until: 20_000 })
    },
  },
  {
    name: 'few',
    title: 'Five nodes, all of them neighbours; twenty values, and many questions for statistics.',
    seeds: 2,
    plan(random) {
      const topology = fullMeshTopology(5)
      const nodes = Object.keys(topology)
      const values = randomDistinctValues(random, 20)
      return planOf(topology, {
        requests: [
          ...everyStats(7, nodes),
          ...values.map((message, index) =>
            broadcastRequest(500 + 101 * index, pickRandom(random, nodes), message),
          ),
          ...Array.from({ length: 12 }, (_, index) =>
            everyStats(600 + 203 * index + randInt(random, 0, 99), [pickRandom(random, nodes)]),
          ).flat(),
          ...everyStats(8000, nodes),
          ...readAllNodes(8000, nodes),
        ],
        until: 8500,
      })
    },
  },
  {
    name: 'cut-5',
    title: 'Five nodes, cut in two for twelve seconds; in the last three both sides take values.',
    seeds: 2,
    plan(random) {
      const topology = fullMeshTopology(5)
      const nodes = Object.keys(topology)
      const order = toShuffled(random, nodes)
      const sides = [order.slice(0, 2), order.slice(2)]
      const values = randomDistinctValues(random, 10)
      // Long enough for whoever strikes off a peer that does not answer to strike off all on the other side.
      const to = 13_000
      return planOf(topology, {
        requests: [
          ...values.map((message, index) =>
            broadcastRequest(to - 3000 + 150 * index, pickRandom(random, sides[index % 2] ?? nodes), message),
          ),
          ...everyStats(to + healWithinMs + 100, nodes),
          ...readAllNodes(to + healWithinMs + 100, nodes),
        ],
        faults: [{ kind: 'partition', name: 'two halves', from: 1000, to, links: partitionInHalf(order) }],
        until: to + healWithinMs + 1500,
      })
    },
    coverageGoals: [writesIntoCuts],
  },
  {
    name: 'load',
    title: 'Twenty-five nodes in a square grid, 100 ms apart; 100 requests a second for twenty seconds.',
    seeds: 1,
    plan: (random) => loadPlan(random, loaded),
  },
  {
    name: 'partitions',
    title: 'The same load for twelve seconds; three times something is cut off for three.',
    seeds: 1,
    plan(random) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      const at = (ms: number) => ms + randInt(random, 0, 499)
      const until = cutLoad.to + healWithinMs
      return planOf(topology, {
        requests: [
          ...steadyLoad(random, nodes, cutLoad),
          ...everyStats(until + 100, nodes),
          ...readAllNodes(until + 100, nodes),
        ],
        faults: [
          cut('two halves', at(2000), partitionInHalf(toShuffled(random, nodes))),
          cut('one alone', at(5600), isolateNode(nodes, pickRandom(random, nodes))),
          cut('two others', at(9200), partitionInHalf(toShuffled(random, nodes))),
        ],
        until: until + 500,
      })
    },
    coverageGoals: [writesIntoCuts],
  },
  {
    name: 'knob',
    title:
      'The same load for eight seconds, a tenth of all messages lost; halfway all nodes are told to gossip more.',
    seeds: 1,
    plan(random) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      return planOf(topology, {
        requests: [
          ...nodes.map((node) => configureRequest(500, node, slow.fanout, slow.intervalMs)),
          ...knobLoad(random, nodes),
          ...nodes.map((node) => configureRequest(turnedAt, node, fast.fanout, fast.intervalMs)),
          ...everyStats(9050, nodes),
        ],
        loss: 0.1,
        until: 9500,
      })
    },
    coverageGoals: [messageLossGoal],
  },
]
