import {
  broadcastDefaults,
  broadcastRequest,
  buildStorageScript,
  createLimitRuns,
  definePlans,
  edgeCaseValues,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  lineTopology,
  nodeIds,
  pickRandom,
  randomBroadcasts,
  randomDistinctValues,
  readRequest,
  ringTopology,
  type Scenario,
  scriptRead,
  scriptSetup,
} from '#scenarios'
import {
  drawQueries,
  drawTopology,
  estimateFloodMs,
  reliableNetwork,
  sortByTime,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import { findOrigins } from './checks.ts'

/** The cap stops message storms. The largest correct flood takes 1,200 messages, echoes included. */
const plan = definePlans({ ...broadcastDefaults, caps: { messages: 20_000 } })

/** Ends with a second read, which must return the same values. */
export const script = [...buildStorageScript(1), scriptRead(edgeCaseValues)]

export const scenarios: Scenario[] = [
  {
    name: 'one-node',
    title: 'One client sends requests to a single node.',
    plan: () => plan({ ...scriptSetup(script), topology: lineTopology(1) }),
  },
  {
    name: 'line-of-5',
    title: 'Five nodes in a line; broadcasts from one end and from the middle, including 1 and "1".',
    seeds: 2,
    plan(rng) {
      const [value = 0] = randomDistinctValues(rng, 1)
      const middle = pickRandom(rng, ['n2', 'n3', 'n4'])
      const requests = [
        broadcastRequest(100, 'n1', value),
        broadcastRequest(300, middle, 1),
        broadcastRequest(500, middle, '1'),
      ]
      return plan({ topology: lineTopology(5), requests })
    },
  },
  {
    name: 'ring-of-6',
    title: 'Six nodes in a ring, so a value can loop back.',
    seeds: 2,
    plan(rng) {
      const requests = randomBroadcasts(rng, nodeIds(6), { count: 2, from: 100, everyMs: 15 })
      return plan({ topology: ringTopology(6), requests })
    },
  },
  {
    name: 'same-value-twice',
    title: 'Six nodes in a ring; two clients broadcast the same value at two nodes at once.',
    seeds: 2,
    coverageGoals: [
      {
        name: 'two nodes get the same value from clients before either gets it from the other',
        isMet: (run) => findOrigins(run).length >= 4,
      },
    ],
    plan(rng) {
      const [first = 0, second = 0] = randomDistinctValues(rng, 2)
      const opposite = ['n1', 'n4'].map((node) => broadcastRequest(100, node, first))
      const adjacent = ['n2', 'n3'].map((node) => broadcastRequest(300, node, second))
      return plan({ topology: ringTopology(6), requests: [...opposite, ...adjacent] })
    },
  },
  {
    name: 'late-duplicates',
    title: 'Six nodes in a ring; one value is broadcast four times in a minute, with many others in between.',
    seeds: 2,
    // Catches programs that evict seen values by age or by count.
    plan(rng) {
      const [repeated = 0, ...others] = randomDistinctValues(rng, 25)
      const broadcast = (at: number, value: number) =>
        broadcastRequest(at, pickRandom(rng, nodeIds(6)), value)
      const requests = [
        ...[100, 1000, 10_000].map((at) => broadcast(at, repeated)),
        ...others.map((value, index) => broadcast(11_000 + 50 * index, value)),
        broadcast(60_000, repeated),
      ]
      return plan({ topology: ringTopology(6), requests })
    },
  },
  {
    name: 'grid-5x5',
    title: 'A 5 × 5 grid; 20 broadcasts and 20 reads at random nodes.',
    seeds: 4,
    coverageGoals: [
      { name: 'several values are in flight at once', isMet: (run) => run.replicas.stored.size > 1 },
    ],
    plan(rng) {
      const requests = randomDistinctValues(rng, 20).flatMap((value, index) => [
        broadcastRequest(100 + 30 * index, pickRandom(rng, nodeIds(25)), value),
        readRequest(115 + 30 * index, pickRandom(rng, nodeIds(25))),
      ])
      return plan({ topology: gridTopology(5), requests })
    },
  },
  {
    name: 'mesh-25',
    title: 'A full mesh of 25 nodes; one node gets two values at the same instant.',
    seeds: 2,
    plan(rng) {
      const requests = randomBroadcasts(rng, [pickRandom(rng, nodeIds(25))], {
        count: 2,
        from: 100,
        everyMs: 0,
      })
      return plan({ topology: fullMeshTopology(25), requests })
    },
  },
  generatedScenario({
    faultModel: reliableNetwork,
    workload(rng, swarm) {
      const { nodes, slots } = swarm
      const requests = sortByTime([...toBroadcasts(slots), ...drawQueries(rng, slots, ['read'])])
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
