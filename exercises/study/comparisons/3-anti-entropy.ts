import {
  type Comparison,
  createBytesToConvergeMetric,
  createHalvesFault,
  measureBytesPerNodeSecond,
  broadcastMetrics as metrics,
} from '#demos'
import {
  broadcastRequest,
  buildPeriodicPlan,
  createRng,
  nodeIds,
  pickRandom,
  type Rng,
  randomDistinctValues,
  type TimedRequest,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'

const taskDir = 'solutions/2-gossip-protocol/4-anti-entropy'
const nodes = nodeIds(10)
const initialCount = 200
const addedCount = { few: 3, many: 20 }
/** The initial values have reached every node well before this time. */
const settledAt = 5000
const divergeAt = 7000
const endAt = 13_000
const partition = { from: settledAt, to: 7500 }

/** Loads the initial values round-robin in the first 100 ms, then adds the trial's requests. */
function buildPlan(
  seed: number,
  until: number,
  buildRequests: (rng: Rng, values: number[]) => TimedRequest[],
  faults: Fault[] = [],
): PlanDraft {
  const rng = createRng(seed, 'anti-entropy')
  const values = randomDistinctValues(rng, initialCount + addedCount.many)
  const load = values
    .slice(0, initialCount)
    .map((message, index) =>
      broadcastRequest((100 * index) / initialCount, nodes[index % nodes.length] ?? 'n1', message),
    )
  const requests = [...load, ...buildRequests(rng, values.slice(initialCount))]
  return buildPeriodicPlan(nodes, requests, { faults, until })
}

const comparison: Comparison = {
  slug: 'anti-entropy',
  title: 'Full state, digest, bucketed digest',
  question: `How do two replicas find their differences? ${nodes.length} nodes hold ${initialCount} values, and each syncs with a random peer about twice a second. Latency is 5 to 20 ms.`,
  contenders: [
    {
      name: 'full state',
      program: `${taskDir}/mistakes/always-full-state.ts`,
      description: 'sends all values in every exchange',
    },
    {
      name: 'digest',
      program: `${taskDir}/variants/full-state.ts`,
      description: 'sends a digest, then all values on a mismatch',
    },
    {
      name: 'buckets',
      program: `${taskDir}/solution.ts`,
      description: 'sends a digest, then 64 bucket digests, then the values in mismatched buckets',
    },
  ],
  trials: [
    {
      name: 'few',
      title: `The replicas are in sync for ${(divergeAt - settledAt) / 1000} s, then ${addedCount.few} new values arrive at once.`,
      plan: (seed) =>
        buildPlan(seed, endAt, (rng, added) =>
          added
            .slice(0, addedCount.few)
            .map((message) => broadcastRequest(divergeAt, pickRandom(rng, nodes), message)),
        ),
      metrics: [
        {
          id: 'idleBytesPerNodeSecond',
          heading: 'in sync, bytes/node/s',
          unit: 'bytes',
          winnerLabel: 'fewest bytes in sync',
          measure: (run) => measureBytesPerNodeSecond(run, settledAt, divergeAt),
        },
        createBytesToConvergeMetric(divergeAt),
        metrics.convergenceTime,
      ],
    },
    {
      name: 'partition',
      title: `The network is partitioned in half for ${(partition.to - partition.from) / 1000} s, and ${addedCount.many} new values arrive.`,
      plan: (seed) =>
        buildPlan(
          seed,
          endAt,
          (rng, added) =>
            added.map((message, index) =>
              broadcastRequest(partition.from + 50 + 100 * index, pickRandom(rng, nodes), message),
            ),
          [createHalvesFault(nodes, partition)],
        ),
      metrics: [createBytesToConvergeMetric(partition.to), metrics.convergenceTime],
    },
  ],
}

export default comparison
