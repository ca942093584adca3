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

/** Flooding all values through the complete graph takes 7,200 messages; what goes well beyond it is a storm. */
const caps = { messages: 20_000 }

/** Less than a hop, so that many values are on their way at once. */
const apartMs = 7

/** Clients wait this long after the last broadcast; a program with a ticking timer makes every second dear. */
const lingerMs = 4000

function treePlan(topology: Topology, requests: BroadcastWorkloadRequest[]): PlanDraft {
  const until = Math.max(...requests.map(({ at }) => at)) + lingerMs
  return buildBroadcastPlan(topology, requests, { until, caps })
}

/** One value from each of these many nodes, in random order: trees that differ anywhere show somewhere. */
function fromManyNodes(random: Rng, topology: Topology, origins: number): BroadcastWorkloadRequest[] {
  const nodes = toShuffled(random, Object.keys(topology)).slice(0, origins)
  const values = randomDistinctValues(random, nodes.length)
  return nodes.map((node, index) => ({ at: 100 + apartMs * index, node, message: values[index] as number }))
}

export const scenarios: Scenario[] = [
  singleNodeScenario(script, broadcastContract, { caps }),
  {
    name: 'already-a-tree',
    title:
      'Twenty nodes that form a tree as it is; a value from each, one of them again at once, one again later at two nodes.',
    seeds: 2,
    plan(random) {
      const topology = randomTree(random, 20)
      const requests = fromManyNodes(random, topology, 20)
      const [first, second, third] = requests as [
        BroadcastWorkloadRequest,
        BroadcastWorkloadRequest,
        BroadcastWorkloadRequest,
      ]
      // Sooner than a hop and back: nothing that the node asked another can have been answered yet.
      const atOnce = { ...third, at: third.at + apartMs }
      const twin = { at: 500, node: second.node, message: String(first.message) }
      const again = [first.node, second.node].map((node, index) => ({
        ...first,
        at: 1000 + 300 * index,
        node,
      }))
      return treePlan(topology, [...requests, atOnce, twin, ...again])
    },
  },
  {
    name: 'grid-5x5',
    title: 'Twenty-five nodes in a square grid; a value from each of them.',
    seeds: 1,
    plan(random) {
      const topology = gridTopology(5)
      return treePlan(topology, fromManyNodes(random, topology, 25))
    },
  },
  {
    name: 'complete-25',
    title: 'Twenty-five nodes, everybody a neighbour of everybody; values from twelve of them.',
    seeds: 1,
    plan(random) {
      const topology = fullMeshTopology(25)
      return treePlan(topology, fromManyNodes(random, topology, 12))
    },
  },
  {
    name: 'random-30',
    title: 'Thirty nodes, connected at random with many cycles; values from fifteen of them.',
    seeds: 10,
    plan(random) {
      // 29 edges make a tree; with 10 to 50 more, a node has between two and a half and five neighbours.
      const topology = randomGraph(random, 30, randInt(random, 10, 50))
      return treePlan(topology, fromManyNodes(random, topology, 15))
    },
    coverageGoals: [
      {
        name: 'there is more than one tree to choose from',
        isMet: ({ trace: { plan } }) => countEdges(plan) >= plan.nodes.length,
      },
      {
        name: 'several values are on their way at once',
        isMet: ({ index }) => {
          const times = [...index.replicaState.values()].map(({ learned }) =>
            [...learned.values()].map(({ at }) => at),
          )
          return times.some((one, index) => {
            const next = times[index + 1]
            return next !== undefined && (next[0] ?? 0) < (one.at(-1) ?? 0)
          })
        },
      },
    ],
  },
  searchScenario(floodSchedules),
]
