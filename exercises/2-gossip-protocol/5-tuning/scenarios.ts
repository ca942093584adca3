import type { Scenario, ScriptStep } from '#checks'
import {
  broadcastObserver,
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
  buildScriptPlan,
  configureRequest,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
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
import type { Plan, PlanDraft, Topology } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { drawBroadcasts } from '../generated-broadcasts.ts'
import { contract, fastSettings, healWithinMs, requiredLimits, slowSettings } from './bounds.ts'
import { findMeasurementWindow } from './checks/configured-traffic.ts'
import { buildSteadyLoad } from './scenarios/load.ts'

/** High enough that a cost check fails before a cap ends the run. */
const caps = { messages: 130_000, events: 500_000, bytes: 80_000_000 }
const basePlan = { contract, caps, latency: { kind: 'constant' as const, ms: 100 } }
const perSecond = 100
const benchmarkLoad = { from: 1000, to: 21_000, perSecond }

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
    seeds: 1,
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
  },
  {
    name: 'load',
    title: 'Twenty-five nodes in a grid with 100 ms latency, at 100 requests/s for 20 seconds.',
    seeds: 1,
    plan(rng) {
      const plan = buildLoadPlan(rng, benchmarkLoad)
      const limit = requiredLimits.perOp * plan.operations.length
      return { ...plan, messageBudget: { limit, from: benchmarkLoad.from } }
    },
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
  generatedScenario({
    seeds: 4,
    faultModel: {
      nodes: { min: 3, max: 25 },
      latency: basePlan.latency,
      startMs: { min: 500, max: 2000 },
      maxPhases: 3,
      partitions: { durationMs: { min: 200, max: 60_000 } },
    },
    workload(rng, schedule) {
      const { nodes, phases, endsAt } = schedule
      const grid = gridTopology(5)
      const topology = Object.fromEntries(
        nodes.map((node) => [node, nodes.filter((other) => grid[node]?.includes(other))]),
      )
      // A backlog exposes repair that covers only the latest values.
      const { from, to } = pickRandom(rng, phases)
      const backlog = buildSteadyLoad(rng, nodes, { from, to: Math.min(to, from + 3000), perSecond })
      const readAt = endsAt + healWithinMs + 100
      const writes = [...drawBroadcasts(rng, schedule, ['__proto__', '']), ...backlog].sort(
        (a, b) => a.at - b.at,
      )
      return buildPlan(topology, {
        requests: [...writes, ...requestStats(readAt, nodes), ...readAllNodes(readAt, nodes)],
        until: readAt + 400,
      })
    },
  }),
]
