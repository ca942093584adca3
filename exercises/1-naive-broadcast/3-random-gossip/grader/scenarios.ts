import {
  basicRuns,
  broadcastDefaults,
  broadcastRequest,
  type ClientRequest,
  createLimitRuns,
  definePlans,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  nodeIds,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  ringTopology,
  type Scenario,
  type Swarm,
} from '#scenarios'
import type { Topology } from '#trace'
import {
  drawBroadcastsAroundCrashes,
  drawTopology,
  reliableNetwork,
  restartingCluster,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import {
  longStreamScenario,
  messageLossGoal,
  midExchangeBroadcasts,
  secondRestartScenario,
} from '../../../shared/scenarios.ts'
import { convergenceMs, idleTraffic } from './checks.ts'

/** The scenarios that last long enough to measure idle traffic, and end with all nodes up. */
export const idleScenarios = ['grid-5x5', 'mesh-25', 'restart', 'generated', 'generated-restarts']
const idleMs = idleTraffic.afterMs + idleTraffic.forMs

const loss = 0.2
const latency = { kind: 'uniform', min: 5, max: 20 } as const

/** Stops message storms. 25 nodes at the maximum rate stay below this, even if every forward gets a reply. */
const caps = { messages: 30_000 }
const plan = definePlans({ ...broadcastDefaults, latency, caps, settleMs: convergenceMs })

/** Broadcasts at random nodes about every `everyMs`. The last two go to the same node, 20 ms apart. */
function broadcasts(rng: Rng, nodes: string[], values: number[], { from = 300, everyMs = 200 } = {}) {
  const requests = values.map((value, index) =>
    broadcastRequest(from + everyMs * index + randInt(rng, 1, 99), pickRandom(rng, nodes), value),
  )
  const [previous, last] = requests.slice(-2)
  if (previous && last) Object.assign(last, { at: previous.at + 20, node: previous.node })
  return requests
}

function planLossyMesh(rng: Rng, size: number, valueCount: number) {
  const requests = broadcasts(rng, nodeIds(size), randomDistinctValues(rng, valueCount))
  return plan({ topology: fullMeshTopology(size), requests, loss })
}

export const scenarios: Scenario[] = [
  {
    name: 'pair',
    title: 'Two nodes with 20% message loss; 12 values.',
    seeds: 2,
    plan: (rng) => planLossyMesh(rng, 2, 12),
  },
  {
    name: 'mesh-5',
    title: 'A full mesh of five nodes with 20% message loss; two values in quick succession.',
    seeds: 4,
    plan: (rng) => planLossyMesh(rng, 5, 2),
  },
  {
    name: 'grid-5x5',
    title: 'A 5 × 5 grid with 20% message loss.',
    seeds: 3,
    coverageGoals: [messageLossGoal],
    plan(rng) {
      const [last = 0, ...others] = randomDistinctValues(rng, 6)
      const lastAt = 4301
      const requests = [
        ...broadcasts(rng, nodeIds(25), others),
        // The slowest correct program picks two peers every 200 ms and needs three messages per hop (digest, request,
        // values). From a single origin, it would miss the deadline about once in 20,000 runs. So the last value starts
        // at all four corners, and the others get an extra 3 s.
        ...['n1', 'n5', 'n21', 'n25'].map((node) => broadcastRequest(lastAt, node, last)),
      ]
      return plan({ topology: gridTopology(5), requests, loss, until: lastAt + idleMs + 1 })
    },
  },
  {
    name: 'mesh-25',
    title: 'A full mesh of 25 nodes with 20% message loss.',
    seeds: 2,
    coverageGoals: [messageLossGoal],
    plan: (rng) => ({ ...planLossyMesh(rng, 25, 7), until: 1600 + idleMs }),
  },
  {
    name: 'restart',
    title: 'A 3 × 3 grid; after convergence, one node crashes and restarts with no state.',
    coverageGoals: [
      {
        name: 'the restarted node had a value before it crashed',
        isMet: (run) =>
          run.events('crash').some(({ node, id }) => run.replicas.valuesAt(node, { id: id - 1 }).length > 0),
      },
    ],
    plan(rng) {
      const node = pickRandom(rng, nodeIds(9))
      // Enough values that resending only the most recent ones can't restore the restarted node.
      const [local = 0, ...others] = randomDistinctValues(rng, 110)
      const restartAt = 9801
      return plan({
        topology: gridTopology(3),
        requests: [
          broadcastRequest(251, node, local),
          ...broadcasts(rng, nodeIds(9), others, { everyMs: 35 }),
        ],
        faults: [{ kind: 'crash', node, at: restartAt - 500, restartAt }],
        settleMs: restartAt + convergenceMs,
        until: restartAt + idleMs,
      })
    },
  },
  secondRestartScenario(
    convergenceMs,
    (setup) => plan({ ...setup, topology: fullMeshTopology(setup.nodes.length) }),
    { endsUnderLoad: true },
  ),
  {
    name: 'after-idle',
    title: 'Three nodes in a ring; a burst at one node, and two more values after 30 s without writes.',
    plan(rng) {
      const requests = [
        ...randomBroadcasts(rng, ['n1'], { count: 20, from: 300, everyMs: 25 }),
        ...broadcasts(rng, nodeIds(3), randomDistinctValues(rng, 2), { from: 31_000 }),
      ]
      return plan({ topology: ringTopology(3), requests })
    },
  },
  {
    // Nodes that all walk through their neighbors in the same order can't cover 99 of them in time. The timers are in
    // lockstep, because random phases could make a fixed choice of peers look random.
    name: 'mesh-100',
    title: 'A full mesh of 100 nodes; one value.',
    plan(rng) {
      const requests = broadcasts(rng, nodeIds(100), randomDistinctValues(rng, 1), { from: 900 })
      return plan({
        topology: fullMeshTopology(100),
        requests,
        until: 1500 + convergenceMs,
        startSpreadMs: 0,
      })
    },
  },
  midExchangeBroadcasts((setup) => plan({ ...setup, topology: fullMeshTopology(2) })),
  generatedScenario({
    faultModel: { ...reliableNetwork, latency, loss },
    workload(rng, swarm) {
      const size = swarm.nodes.length
      const topology = size <= 4 ? drawTopology(rng, size) : drawDenseTopology(rng, size)
      return planUntilIdle(swarm, topology, toBroadcasts(swarm.slots))
    },
  }),
  generatedScenario({
    name: 'generated-crashes',
    runs: basicRuns,
    // With fewer nodes, most of a round's messages could go to crashed ones.
    faultModel: { ...restartingCluster, nodes: { min: 6, max: 25 }, loss, crashes: { maxCount: 3 } },
    workload(rng, swarm) {
      const draft = plan({
        topology: fullMeshTopology(swarm.nodes.length),
        requests: drawBroadcastsAroundCrashes(rng, swarm, convergenceMs),
        readAt: swarm.endsAt + convergenceMs,
        lingerMs: 500,
      })
      const survivors = swarm.phases.at(-1)?.liveNodes ?? []
      const operations = draft.operations.filter(
        ({ at, node }) => at <= swarm.endsAt || survivors.includes(node),
      )
      return { ...draft, operations }
    },
  }),
  generatedScenario({
    name: 'generated-restarts',
    runs: basicRuns,
    faultModel: {
      ...restartingCluster,
      maxRequests: 500,
      loss,
      crashes: { maxCount: 3, downMs: { min: 1000, max: 20_000 } },
    },
    workload(rng, swarm) {
      const requests = drawBroadcastsAroundCrashes(rng, swarm, convergenceMs)
      return planUntilIdle(swarm, drawDenseTopology(rng, swarm.nodes.length), requests)
    },
  }),
  longStreamScenario(250, (setup) => plan({ ...setup, lingerMs: 500 })),
]

/** No path is longer than two hops, even while a node is down. Longer ones could make slow gossip miss the deadline. */
function drawDenseTopology(rng: Rng, size: number): Topology {
  return size === 5 || rng() < 0.5 ? fullMeshTopology(size) : ringTopology(size, Math.floor(size / 3))
}

function planUntilIdle({ endsAt }: Swarm, topology: Topology, requests: ClientRequest[]) {
  // The last write can come just after the last restart.
  const quietFrom = endsAt + 100
  return plan({ topology, requests, readAt: quietFrom + convergenceMs, until: quietFrom + idleMs })
}

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  restartsJudgedAs: 'generated-restarts',
  plan: (script) =>
    plan({
      ...toBroadcastSetup(script),
      topology: fullMeshTopology(script.nodes.length),
      readAt: script.quietAt + convergenceMs + 100,
      lingerMs: 500,
    }),
})
