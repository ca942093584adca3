import { countEdges, type Scenario } from '#checks'
import {
  type BroadcastWorkloadRequest,
  broadcastContract,
  buildBroadcastPlan,
  buildStorageScript,
  fullMeshTopology,
  gridTopology,
  type Rng,
  randInt,
  randomDistinctValues,
  randomGraph,
  randomTree,
  toShuffled,
} from '#scenarios'
import type { PlanDraft, Topology } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { floodSchedules, searchScenario } from '../../shared-schedules.ts'

export const script = buildStorageScript('')

/** Stops message storms. Flooding every value through the full mesh takes 7,200 messages. */
const caps = { messages: 20_000 }

/** Shorter than one hop, so many values are in flight at once. */
const intervalMs = 7

/** How long a run continues after the last broadcast. Kept short because periodic timers are slow to simulate. */
const lingerMs = 4000

function buildPlan(topology: Topology, requests: BroadcastWorkloadRequest[]): PlanDraft {
  const until = Math.max(...requests.map(({ at }) => at)) + lingerMs
  return buildBroadcastPlan(topology, requests, { until, caps })
}

/** One broadcast from each of `origins` random nodes. Many origins expose disagreements about the tree. */
function buildBroadcasts(rng: Rng, topology: Topology, origins: number): BroadcastWorkloadRequest[] {
  const nodes = toShuffled(rng, Object.keys(topology)).slice(0, origins)
  const values = randomDistinctValues(rng, nodes.length)
  return nodes.map((node, index) => ({
    at: 100 + intervalMs * index,
    node,
    message: values[index] as number,
  }))
}

function buildOriginsPlan(rng: Rng, topology: Topology, origins: number): PlanDraft {
  return buildPlan(topology, buildBroadcasts(rng, topology, origins))
}

export const scenarios: Scenario[] = [
  singleNodeScenario(script, broadcastContract, { caps }),
  {
    name: 'already-a-tree',
    title:
      'A tree of 20 nodes; each broadcasts a value. One value is repeated immediately, and another later at two nodes.',
    seeds: 2,
    plan(rng) {
      const topology = randomTree(rng, 20)
      const requests = buildBroadcasts(rng, topology, 20)
      const [first, second, third] = requests as [
        BroadcastWorkloadRequest,
        BroadcastWorkloadRequest,
        BroadcastWorkloadRequest,
      ]
      // Arrives within one round trip, before any neighbor can have acked the original.
      const immediateRepeat = { ...third, at: third.at + intervalMs }
      const stringified = { at: 500, node: second.node, message: String(first.message) }
      const laterRepeats = [first.node, second.node].map((node, index) => ({
        ...first,
        at: 1000 + 300 * index,
        node,
      }))
      return buildPlan(topology, [...requests, immediateRepeat, stringified, ...laterRepeats])
    },
  },
  {
    name: 'grid-5x5',
    title: 'A 5 × 5 grid; every node broadcasts a value.',
    seeds: 1,
    plan: (rng) => buildOriginsPlan(rng, gridTopology(5), 25),
  },
  {
    name: 'complete-25',
    title: 'A full mesh of 25 nodes; 12 of them broadcast a value.',
    seeds: 1,
    plan: (rng) => buildOriginsPlan(rng, fullMeshTopology(25), 12),
  },
  {
    name: 'random-30',
    title: 'A random graph of 30 nodes with many cycles; 15 of them broadcast a value.',
    seeds: 10,
    // A tree's 29 edges plus 10 to 50 extra give an average degree of about 2.5 to 5.
    plan: (rng) => buildOriginsPlan(rng, randomGraph(rng, 30, randInt(rng, 10, 50)), 15),
    coverageGoals: [
      {
        name: 'the topology has more than one spanning tree',
        isMet: ({ trace: { plan } }) => countEdges(plan) >= plan.nodes.length,
      },
      {
        name: 'several values are in flight at once',
        isMet: ({ index }) => {
          const times = [...index.replicaState.values()].map(({ learned }) =>
            [...learned.values()].map(({ at }) => at),
          )
          return times.some((current, index) => {
            const next = times[index + 1]
            return next !== undefined && (next[0] ?? 0) < (current.at(-1) ?? 0)
          })
        },
      },
    ],
  },
  searchScenario(floodSchedules),
]
