import { measureTrafficRate } from '#checks'
import {
  type Comparison,
  type Contender,
  createBytesToConvergeMetric,
  createHalvesFault,
  broadcastMetrics as metrics,
} from '#demos'
import {
  broadcastRequest,
  createRng,
  definePlans,
  nodeIds,
  periodicContract,
  periodicDefaults,
  pickRandom,
  randomDistinctValues,
  sendToAll,
  times,
} from '#scenarios'
import type { Fault } from '#trace'

const program = 'solutions/2-gossip-protocol/4-anti-entropy/references/three-designs.ts'
const nodes = nodeIds(10)
const initialCount = 200
const addedCount = { few: 3, many: 20 }
/** The initial values have reached every node well before this time. */
const settledAt = 5000
const divergeAt = 7000
const partition = { from: settledAt, to: 7500 }

const plan = definePlans({
  ...periodicDefaults,
  nodes,
  contract: { ...periodicContract, configure: { design: 'string' } },
  until: 13_000,
})

/** Loads the initial values round-robin in the first 100 ms, then adds one at a random node at each of `addedAt`. */
function buildPlan(seed: number, { name }: Contender, addedAt: number[], faults: Fault[] = []) {
  const rng = createRng(seed, 'anti-entropy')
  const values = randomDistinctValues(rng, initialCount + addedCount.many)
  const initial = values
    .slice(0, initialCount)
    .map((value, index) =>
      broadcastRequest((100 * index) / initialCount, nodes[index % nodes.length] ?? 'n1', value),
    )
  const added = addedAt.map((at, index) =>
    broadcastRequest(at, pickRandom(rng, nodes), values[initialCount + index] as number),
  )
  const configure = sendToAll(0, nodes, { type: 'configure', design: name })
  return plan({ requests: [...configure, ...initial, ...added], faults })
}

const inSyncSeconds = (divergeAt - settledAt) / 1000
const partitionSeconds = (partition.to - partition.from) / 1000

const comparison: Comparison = {
  slug: 'anti-entropy',
  title: 'Full state, digest, bucketed digest',
  question:
    'How do two replicas find their differences? ' +
    `${nodes.length} nodes hold ${initialCount} values, and each syncs with a random peer twice a second. ` +
    'Latency is 5 to 20 ms. ' +
    'The designs share one encoding, and each sync repairs both replicas.',
  contenders: [
    {
      name: 'full state',
      program,
      description: 'sends all values in every exchange',
      chooseWhen: 'the state is small',
      price: 'every exchange carries the whole set, even if nothing changed',
    },
    {
      name: 'digest',
      program,
      description: 'sends a digest, then all values on a mismatch',
      chooseWhen: 'the replicas usually agree',
      price: 'any difference costs the whole set',
    },
    {
      name: 'buckets',
      program,
      description: 'sends a digest, then 16 bucket digests, then the values in mismatched buckets',
      chooseWhen: 'the state is large, and the differences are small',
      price: 'more digests to maintain, and one more message per repair',
    },
  ],
  trials: [
    {
      name: 'small-difference',
      title: `The replicas are in sync for ${inSyncSeconds} s, then ${addedCount.few} new values arrive at once.`,
      explanation:
        "Replicas that agree exchange only a digest, but one digest can't say where two sets differ. " +
        'Bucket digests can, so a repair sends at most 3 of the 16 buckets instead of the whole set.',
      plan: (seed, contender) => buildPlan(seed, contender, Array(addedCount.few).fill(divergeAt)),
      metrics: [
        {
          id: 'idleBytesPerNodeSecond',
          heading: 'in sync, bytes/node/s',
          unit: 'bytes',
          measure: (run) => measureTrafficRate(run, settledAt, divergeAt).bytes,
        },
        createBytesToConvergeMetric(divergeAt),
        metrics.convergenceTime,
      ],
    },
    {
      name: 'partition',
      title: `The network is partitioned in half for ${partitionSeconds} s, and ${addedCount.many} new values arrive.`,
      explanation:
        'This many new values touch most of the buckets, so buckets save less than they do above. ' +
        'All three designs take about the same time, because they sync equally often.',
      plan(seed, contender) {
        const addedAt = times(addedCount.many, (index) => partition.from + 50 + 100 * index)
        return buildPlan(seed, contender, addedAt, [createHalvesFault(nodes, partition)])
      },
      metrics: [createBytesToConvergeMetric(partition.to), metrics.convergenceTime],
    },
  ],
}

export default comparison
