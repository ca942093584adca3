import {
  broadcastContract,
  broadcastObserver,
  broadcastReplySchemas,
  broadcastRequest,
  configureRequest,
  createLimitRuns,
  definePlans,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  nodeIds,
  partition,
  partitionInHalf,
  periodicContract,
  periodicReplySchemas,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  readRequest,
  type Scenario,
  sendToAll,
  times,
  toShuffled,
} from '#scenarios'
import {
  drawQueries,
  sortByTime,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import { lookalikeBroadcasts, midExchangeBroadcasts } from '../../../shared/scenarios.ts'
import { listEdgeFanouts } from '../../../shared/settings.ts'
import { healWithinMs } from './checks.ts'

export const contract = { ...broadcastContract, ...periodicContract, gossip_stats: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  ...periodicReplySchemas,
  gossip_stats: {
    type: 'gossip_stats_ok',
    fields: {
      broadcasts_received: 'integer',
      gossip_messages_sent: 'integer',
      messages_per_op: 'number',
      unique_messages: 'integer',
    },
  },
}

const latency = { kind: 'constant', ms: 100 } as const
/** High enough that a cost check fails before a cap ends the run. */
const caps = { messages: 130_000, events: 500_000, bytes: 80_000_000 }
const plan = definePlans({ contract, caps, latency, observe: broadcastObserver, allowsAnyLink: true })

const grid = gridTopology(5)
const requestStats = (at: number, nodes: string[]) => sendToAll(at, nodes, { type: 'gossip_stats' })

/** 100 requests/s to random nodes. Half are broadcasts of distinct values, and half are reads. */
function drawLoad(rng: Rng, nodes: string[], from: number, to: number) {
  const count = Math.round((to - from) / 10)
  const values = randomDistinctValues(rng, Math.floor(count / 2))
  const valuesAndReads = times(count, (index) => values[index])
  return toShuffled(rng, valuesAndReads).map((value, index) => {
    const at = from + 10 * index
    const node = pickRandom(rng, nodes)
    return value === undefined ? readRequest(at, node) : broadcastRequest(at, node, value)
  })
}

/** A fault-free load on the grid, followed by `idleMs` without requests. */
export function planLoad(rng: Rng, { from, to }: { from: number; to: number }, idleMs = 2000) {
  return plan({ topology: grid, requests: drawLoad(rng, nodeIds(25), from, to), until: to + idleMs })
}

export type Settings = { fanout: number; intervalMs: number }

/** The full load would take too long for every setting of the debrief. */
const sweepLoadMs = 2000
export const sweepTailMs = 2000

/** A short load, after every node has received these settings, if any. */
export function planSweep(rng: Rng, settings: Settings | undefined, tailMs = sweepTailMs) {
  const nodes = nodeIds(25)
  // Unless it's part of the setup, `configure` restarts the timers in lockstep.
  const setup = settings
    ? nodes.map((node) => ({
        ...configureRequest(0, node, settings.fanout, settings.intervalMs),
        isSetup: true,
      }))
    : []
  const from = 100
  const to = 100 + sweepLoadMs
  return plan({
    topology: grid,
    requests: [...setup, ...drawLoad(rng, nodes, from, to)],
    until: to + tailMs,
  })
}

export const scenarios: Scenario[] = [
  {
    name: 'mesh-5',
    title: 'Five fully connected nodes, 22 broadcasts and frequent stats requests.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const requests = [
        ...requestStats(7, nodes),
        ...randomBroadcasts(rng, nodes, { count: 20, from: 500, everyMs: 101 }),
        ...times(12, (i) =>
          requestStats(600 + 203 * i + randInt(rng, 0, 99), [pickRandom(rng, nodes)]),
        ).flat(),
        // A repeated broadcast counts as received, but stores nothing.
        ...[3000, 3100].map((at) => broadcastRequest(at, 'n1', 7)),
        ...requestStats(8000, nodes),
      ]
      return plan({ topology: fullMeshTopology(5), requests, readAt: 8000, lingerMs: 500 })
    },
  },
  {
    name: 'configured',
    title: 'Nine nodes that each get a value every 100 ms. Clients change their fanouts and intervals twice.',
    plan(rng) {
      const nodes = nodeIds(9)
      const [allButOne, all] = listEdgeFanouts(nodes.length - 1)
      // Each node moves from one row to the next.
      const settings = [
        [1, 500],
        [2, 120],
        [4, 250],
        [20, 1000],
        // This wait is still pending when the next `configure` arrives.
        [2, 600_000],
        [allButOne, 250],
        // Repeating a setting must not start a second timer.
        [1, 120],
        [1, 120],
        [all, 1000],
      ] as const
      const changes = [0, 1].flatMap((phase) =>
        nodes.map((node, index) => {
          const [fanout, intervalMs] = settings[(index + phase) % settings.length] ?? settings[0]
          return configureRequest(300 + 3000 * phase + randInt(rng, 0, 99), node, fanout, intervalMs)
        }),
      )
      const writes = randomDistinctValues(rng, 63 * nodes.length).map((value, index) =>
        broadcastRequest(100 + (100 * index) / nodes.length, nodes[index % nodes.length] as string, value),
      )
      const requests = [...changes, ...writes, ...requestStats(6300, nodes)].sort((a, b) => a.at - b.at)
      return plan({ topology: gridTopology(3), requests, lingerMs: 100 })
    },
  },
  {
    name: 'partition',
    title: 'Five nodes, partitioned for 12 seconds. Both sides accept writes during the last three.',
    plan(rng) {
      const order = toShuffled(rng, nodeIds(5))
      // Long enough for a program that evicts unresponsive peers to evict the entire other side.
      const to = 13_000
      const writes = randomDistinctValues(rng, 10).map((value, index) => {
        const side = index % 2 === 0 ? order.slice(0, 2) : order.slice(2)
        return broadcastRequest(to - 3000 + 150 * index, pickRandom(rng, side), value)
      })
      const readAt = to + healWithinMs + 100
      const requests = [...writes, ...requestStats(readAt, nodeIds(5))]
      const faults = [partition('two halves', 1000, to, partitionInHalf(order))]
      return plan({ topology: fullMeshTopology(5), requests, faults, readAt, lingerMs: 1400 })
    },
  },
  {
    name: 'load',
    title: 'Twenty-five nodes in a grid with 100 ms latency, at 100 requests/s for 20 seconds.',
    isHeavy: true,
    plan: (rng) => planLoad(rng, { from: 1000, to: 21_000 }),
  },
  {
    name: 'load-partitioned',
    title: 'The same load for 10 seconds. The cluster is split in half for seven of them.',
    isHeavy: true,
    plan(rng) {
      const halves = partition('two halves', 1000, 8000, partitionInHalf(toShuffled(rng, nodeIds(25))))
      return { ...planLoad(rng, { from: 100, to: 10_100 }, 3000), faults: [halves] }
    },
  },
  lookalikeBroadcasts(healWithinMs, (setup) =>
    plan({ ...setup, nodes: nodeIds(3), topology: fullMeshTopology(3) }),
  ),
  midExchangeBroadcasts((setup) => plan({ ...setup, nodes: nodeIds(3), topology: fullMeshTopology(3) })),
  generatedScenario({
    faultModel: {
      nodes: { min: 3, max: 25 },
      latency,
      maxRequests: 400,
      startMs: { min: 500, max: 2000 },
      maxPhases: 3,
      partitions: { durationMs: { min: 200, max: 60_000 } },
      valueDeadlineMs: healWithinMs,
    },
    workload(rng, { nodes, slots, endsAt }) {
      const topology = Object.fromEntries(
        nodes.map((node) => [node, nodes.filter((other) => grid[node]?.includes(other))]),
      )
      const load = sortByTime([...toBroadcasts(slots), ...drawQueries(rng, slots, ['gossip_stats', 'read'])])
      const readAt = endsAt + healWithinMs + 100
      return plan({ topology, requests: [...load, ...requestStats(readAt, nodes)], readAt, lingerMs: 400 })
    },
  }),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  minNodes: 3,
  hasPartitions: true,
  plan: (script) => {
    const setup = toBroadcastSetup(script)
    const readAt = script.quietAt + healWithinMs + 100
    const requests = [...setup.requests, ...requestStats(readAt, script.nodes)]
    return plan({
      ...setup,
      topology: fullMeshTopology(script.nodes.length),
      requests,
      readAt,
      lingerMs: 400,
    })
  },
})
