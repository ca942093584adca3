import { pairwise, type Run } from '#checks'
import { countEdges } from '#gossip'
import {
  broadcastDefaults,
  broadcastRequest,
  createLimitRuns,
  definePlans,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  type Rng,
  randInt,
  randomDistinctValues,
  randomGraph,
  randomTree,
  type Scenario,
  toShuffled,
} from '#scenarios'
import type { Topology } from '#trace'
import {
  drawQueries,
  drawTopology,
  estimateFloodMs,
  reliableNetwork,
  sortByTime,
  toBroadcastSetup,
} from '../../../shared/generated-broadcasts.ts'

/**
 * The cap stops message storms: flooding every value through the full mesh takes 7,200 messages. A run ends 5.1 s after
 * the last broadcast, just past the client timeout.
 */
const plan = definePlans({ ...broadcastDefaults, caps: { messages: 20_000 }, lingerMs: 4100 })

/** One broadcast from each of `origins` random nodes. Many origins expose disagreements about the tree. */
function planBroadcasts(rng: Rng, topology: Topology, origins: number) {
  const nodes = toShuffled(rng, Object.keys(topology))
  // 7 ms is less than one hop, so many values are in flight at once.
  const requests = randomDistinctValues(rng, origins).map((value, index) =>
    broadcastRequest(100 + 7 * index, nodes[index] as string, value),
  )
  return plan({ topology, requests })
}

export const hasCycle = (run: Run) => countEdges(run.plan) >= run.nodes.length

function hasOverlappingBroadcasts(run: Run): boolean {
  const arrivalTimes = [...run.replicas.stored].map((value) =>
    [...run.replicas.learned(value).values()].map(({ at }) => at),
  )
  return pairwise(arrivalTimes).some(([earlier, later]) => Math.min(...later) < Math.max(...earlier))
}

export const scenarios: Scenario[] = [
  {
    name: 'tree-20',
    title: 'A tree of 20 nodes; every node broadcasts a value.',
    seeds: 2,
    plan: (rng) => planBroadcasts(rng, randomTree(rng, 20), 20),
  },
  {
    name: 'grid-5x5',
    title: 'A 5 × 5 grid; every node broadcasts a value.',
    plan: (rng) => planBroadcasts(rng, gridTopology(5), 25),
  },
  {
    name: 'mesh-25',
    title: 'A full mesh of 25 nodes; 12 of them broadcast a value.',
    plan: (rng) => planBroadcasts(rng, fullMeshTopology(25), 12),
  },
  {
    name: 'random-30',
    title: 'A random graph of 30 nodes with many cycles; 15 of them broadcast a value.',
    seeds: 10,
    coverageGoals: [
      { name: 'the topology has more than one spanning tree', isMet: hasCycle },
      { name: 'several values are in flight at once', isMet: hasOverlappingBroadcasts },
    ],
    // A tree's 29 edges plus 10 to 50 extra give an average degree of about 2.5 to 5.
    plan: (rng) => planBroadcasts(rng, randomGraph(rng, 30, randInt(rng, 10, 50)), 15),
  },
  generatedScenario({
    faultModel: reliableNetwork,
    workload(rng, swarm) {
      const { nodes, slots } = swarm
      // Values are unique, because one that starts at two nodes would need more than n − 1 forwards.
      const writes = slots.map(({ at, node, value }) => broadcastRequest(at, node, value))
      const requests = sortByTime([...writes, ...drawQueries(rng, slots, ['read'])])
      return plan({ topology: drawTopology(rng, nodes.length), requests, settleMs: estimateFloodMs(swarm) })
    },
  }),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  spreadMs: 2000,
  plan: (script) =>
    plan({ ...toBroadcastSetup(script), topology: fullMeshTopology(script.nodes.length), settleMs: 2000 }),
})
