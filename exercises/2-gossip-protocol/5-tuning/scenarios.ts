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
  randomBroadcasts,
  randomDistinctValues,
  readAllNodes,
  readStep,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, PartitionLinks, Plan, PlanDraft, Topology } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract, fastSettings, healWithinMs, slowSettings } from './bounds.ts'
import { findMeasurementWindow } from './checks/configured-traffic.ts'
import { buildSteadyLoad } from './scenarios/load.ts'

/** Flooding with acks sends about 112,000 messages in the load scenario. */
const caps = { messages: 130_000, events: 500_000, bytes: 80_000_000 }
const basePlan = { contract, caps, latency: { kind: 'constant' as const, ms: 100 } }
const perSecond = 100
const benchmarkLoad = { from: 1000, to: 21_000, perSecond }
/** Long enough for three partitions. */
const partitionLoad = { from: 1000, to: 13_000, perSecond }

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

/** Runs against a single node, which sends no gossip. */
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

const requestStats = (at: number, nodes: readonly string[]) => readAllNodes(at, nodes, 'gossip_stats')

function buildPlan(
  topology: Topology,
  { requests, ...planOverrides }: { requests: TimedRequest[]; until: number } & Partial<Plan>,
): PlanDraft {
  return buildPeriodicPlan(Object.keys(topology), requests, { ...basePlan, topology, ...planOverrides })
}

/** A fault-free load, followed by two seconds for traffic to drain. */
function buildLoadPlan(rng: Rng, { from, to }: { from: number; to: number }): PlanDraft {
  const topology = gridTopology(5)
  const requests = buildSteadyLoad(rng, Object.keys(topology), { from, to, perSecond })
  return buildPlan(topology, { requests, until: to + 2000 })
}

/** A three-second load for comparing programs side by side. */
export function buildComparisonPlan(rng: Rng): PlanDraft {
  return buildLoadPlan(rng, { from: benchmarkLoad.from, to: benchmarkLoad.from + 3000 })
}

const reconfiguredAt = 5000

/** Retries the roughly 1% of loads whose halves are too uneven to compare, since any program would pass on them. */
function buildBalancedLoad(rng: Rng, nodes: string[]): TimedRequest[] {
  const load = buildSteadyLoad(rng, nodes, { from: 1000, to: 9000, perSecond })
  return findMeasurementWindow(load, reconfiguredAt) === undefined ? buildBalancedLoad(rng, nodes) : load
}

function createPartition(name: string, from: number, links: PartitionLinks): Fault {
  return { kind: 'partition', name, from, to: from + 3000, links }
}

const partitionedWritesGoal: CoverageGoal = {
  name: 'a write is acknowledged during every partition',
  isMet(run: Run) {
    const partitions = findPartitions(run)
    const partitionsWithWrites = new Set(
      run.index.operations.flatMap(({ request, reply, invokedAt }) => {
        const active = activePartitionAt(partitions, invokedAt)
        return request.type === 'broadcast' && reply !== undefined && active !== undefined
          ? [active.name]
          : []
      }),
    )
    return partitionsWithWrites.size === run.trace.plan.faults.length
  },
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'A client sends scripted requests to a single node.',
    seeds: 1,
    plan: () => buildScriptPlan(script, { contract, observe: broadcastObserver }, { caps, until: 20_000 }),
  },
  {
    name: 'few',
    title: 'Five fully connected nodes, 20 values and frequent stats requests.',
    seeds: 2,
    plan(rng) {
      const topology = fullMeshTopology(5)
      const nodes = Object.keys(topology)
      return buildPlan(topology, {
        requests: [
          ...requestStats(7, nodes),
          ...randomBroadcasts(rng, nodes, { count: 20, from: 500, everyMs: 101 }),
          ...Array.from({ length: 12 }, (_, index) =>
            requestStats(600 + 203 * index + randInt(rng, 0, 99), [pickRandom(rng, nodes)]),
          ).flat(),
          ...requestStats(8000, nodes),
          ...readAllNodes(8000, nodes),
        ],
        until: 8500,
      })
    },
  },
  {
    name: 'cut-5',
    title: 'Five nodes, partitioned for 12 seconds. Both sides accept writes during the last three.',
    seeds: 2,
    plan(rng) {
      const topology = fullMeshTopology(5)
      const nodes = Object.keys(topology)
      const order = toShuffled(rng, nodes)
      const sides = [order.slice(0, 2), order.slice(2)]
      const values = randomDistinctValues(rng, 10)
      // Long enough for a program that evicts unresponsive peers to evict the entire other side.
      const to = 13_000
      return buildPlan(topology, {
        requests: [
          ...values.map((message, index) =>
            broadcastRequest(to - 3000 + 150 * index, pickRandom(rng, sides[index % 2] ?? nodes), message),
          ),
          ...requestStats(to + healWithinMs + 100, nodes),
          ...readAllNodes(to + healWithinMs + 100, nodes),
        ],
        faults: [{ kind: 'partition', name: 'two halves', from: 1000, to, links: partitionInHalf(order) }],
        until: to + healWithinMs + 1500,
      })
    },
    coverageGoals: [partitionedWritesGoal],
  },
  {
    name: 'load',
    title: 'Twenty-five nodes in a grid with 100 ms latency, at 100 requests/s for 20 seconds.',
    seeds: 1,
    plan: (rng) => buildLoadPlan(rng, benchmarkLoad),
  },
  {
    name: 'partitions',
    title: '25 nodes at 100 requests/s for 12 seconds, with three partitions of three seconds each.',
    seeds: 1,
    plan(rng) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      const withJitter = (ms: number) => ms + randInt(rng, 0, 499)
      const until = partitionLoad.to + healWithinMs
      return buildPlan(topology, {
        requests: [
          ...buildSteadyLoad(rng, nodes, partitionLoad),
          ...requestStats(until + 100, nodes),
          ...readAllNodes(until + 100, nodes),
        ],
        faults: [
          createPartition('two halves', withJitter(2000), partitionInHalf(toShuffled(rng, nodes))),
          createPartition('one isolated', withJitter(5600), isolateNode(nodes, pickRandom(rng, nodes))),
          createPartition('new halves', withJitter(9200), partitionInHalf(toShuffled(rng, nodes))),
        ],
        until: until + 500,
      })
    },
    coverageGoals: [partitionedWritesGoal],
  },
  {
    name: 'knob',
    title:
      '25 nodes at 100 requests/s for eight seconds with 10% message loss. Halfway through, all nodes are configured to gossip faster.',
    seeds: 1,
    plan(rng) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      return buildPlan(topology, {
        requests: [
          ...nodes.map((node) => configureRequest(500, node, slowSettings.fanout, slowSettings.intervalMs)),
          ...buildBalancedLoad(rng, nodes),
          ...nodes.map((node) =>
            configureRequest(reconfiguredAt, node, fastSettings.fanout, fastSettings.intervalMs),
          ),
          ...requestStats(9050, nodes),
        ],
        loss: 0.1,
        until: 9500,
      })
    },
    coverageGoals: [messageLossGoal],
  },
]
