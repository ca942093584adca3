import { fail, format, type Problem, step } from '#checks'
import {
  broadcastContract,
  broadcastObserver,
  broadcastReplySchemas,
  broadcastRequest,
  definePlans,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  nodeIds,
  partition,
  partitionInHalf,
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
import { drawBroadcasts } from '../generated-broadcasts.ts'
import { drainMs, healWithinMs, limits } from './checks.ts'

export const contract = { ...broadcastContract, gossip_stats: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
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
    const [at, node] = [from + 10 * index, pickRandom(rng, nodes)]
    return value === undefined ? readRequest(at, node) : broadcastRequest(at, node, value)
  })
}

/** A fault-free load on the grid, followed by `idleMs` without requests. */
export function planLoad(rng: Rng, { from, to }: { from: number; to: number }, idleMs = drainMs) {
  return plan({ topology: grid, requests: drawLoad(rng, nodeIds(25), from, to), until: to + idleMs })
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
    plan: (rng) => planLoad(rng, { from: 1000, to: 21_000 }),
  },
  generatedScenario({
    seeds: 4,
    faultModel: {
      nodes: { min: 3, max: 25 },
      latency,
      startMs: { min: 500, max: 2000 },
      maxPhases: 3,
      partitions: { durationMs: { min: 200, max: 60_000 } },
    },
    workload(rng, schedule) {
      const { nodes, phases, endsAt } = schedule
      const topology = Object.fromEntries(
        nodes.map((node) => [node, nodes.filter((other) => grid[node]?.includes(other))]),
      )
      // A backlog exposes repair that covers only the latest values.
      const { from, to } = pickRandom(rng, phases)
      const backlog = drawLoad(rng, nodes, from, Math.min(to, from + 3000))
      const writes = [...drawBroadcasts(rng, schedule), ...backlog].sort((a, b) => a.at - b.at)
      const readAt = endsAt + healWithinMs + 100
      return plan({ topology, requests: [...writes, ...requestStats(readAt, nodes)], readAt, lingerMs: 400 })
    },
  }),
]

export const problem: Problem = {
  task: '2.3',
  name: `Reaches every node in under ${limits.medianMs} ms`,
  plan: () => plan({ nodes: nodeIds(9), requests: [broadcastRequest(10, 'n1', 42)], until: 2000 }),
  *evaluate(run) {
    const learns = run.events('learn')
    const [first, last] = [learns[0], learns[run.nodes.length - 1]]
    if (first === undefined || last === undefined || last.at - first.at < limits.medianMs) return
    yield fail({
      reason: 'latency-too-high',
      message: `42 took ${format.duration(last.at - first.at)} to reach just 9 nodes. This task allows a median of ${limits.medianMs} ms for 25.`,
      value: 42,
      steps: [
        step.event(first, `${first.node} stored 42.`),
        step.event(last, `${last.node} was the last node to get 42.`),
      ],
    })
  },
}
