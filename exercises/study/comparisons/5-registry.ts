import { type Comparison, createHalvesFault, broadcastMetrics as metrics } from '#demos'
import {
  createRng,
  definePlans,
  nodeIds,
  type PlanSetup,
  periodicDefaults,
  randomBroadcasts,
} from '#scenarios'

const programDir = 'solutions/2-gossip-protocol/3-gossip-timer/references'
const nodes = nodeIds(25)
const valueCount = 30
/** Not a multiple of the sync interval, so that writes fall at every point of a round. */
const everyMs = 103
const lastWriteAt = 50 + (valueCount - 1) * everyMs
const lingerMs = 2000
const repairMs = 3000
/** Heals well after the last write, so that the time to converge is that of the backlog. */
const partition = { from: 1000, to: 4000 }

const plan = definePlans({ ...periodicDefaults, nodes, latency: { kind: 'constant', ms: 10 }, lingerMs })

/** Clients avoid n1. Otherwise, whether its crash took a value down with it would depend on the seed. */
function buildPlan(seed: number, setup: PlanSetup = {}) {
  const rng = createRng(seed, 'registry')
  return plan({
    requests: randomBroadcasts(rng, nodes.slice(1), { count: valueCount, from: 50, everyMs }),
    ...setup,
  })
}

const partitionSeconds = (partition.to - partition.from) / 1000

const comparison: Comparison = {
  slug: 'registry',
  title: 'Gossip or a central registry',
  question:
    'Centralized or peer-to-peer? ' +
    `Every 100 ms, each of ${nodes.length} nodes syncs with the registry or with a random peer. ` +
    'Latency is 10 ms. ' +
    `Clients broadcast ${valueCount} values, one every ${everyMs} ms, to nodes other than n1.`,
  contenders: [
    {
      name: 'registry',
      program: `${programDir}/registry.ts`,
      description: 'n1 sequences all values; other nodes upload theirs and fetch new ones',
      chooseWhen: 'one server can handle every node, and you can keep it available',
      price: 'a bottleneck, and a single point of failure',
    },
    {
      name: 'gossip',
      program: `${programDir}/push-pull.ts`,
      description: 'sends its state to a random peer and receives missing values',
      chooseWhen: 'the cluster is large, or it must survive the loss of any node',
      price: 'higher latency, which grows with the cluster',
    },
  ],
  trials: [
    {
      name: 'fault-free',
      title: `No faults. Measured until ${lingerMs / 1000} s after the last value.`,
      explanation:
        'A value needs only two syncs to get through the registry, an upload and a fetch, ' +
        'but it needs several rounds to spread by gossip. ' +
        "The totals hide that n1 sends or receives every one of the registry's messages.",
      plan: (seed) => buildPlan(seed),
      // Bytes would compare the registry's deltas with the gossip's full state, and not the two architectures.
      metrics: [metrics.messagesPerValue, metrics.medianLatency, metrics.maxLatency],
    },
    {
      name: 'crash',
      title: 'Halfway through, n1 crashes permanently. Other nodes still acknowledge writes.',
      explanation:
        'With the registry, every value passes through n1, ' +
        'so later writes stay on the node that accepted them. ' +
        'Gossip depends on no particular node.',
      plan: (seed) => buildPlan(seed, { faults: [{ kind: 'crash', node: 'n1', at: lastWriteAt / 2 }] }),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
    {
      name: 'partition',
      title: `The network is partitioned in half for ${partitionSeconds} s, and both sides accept writes.`,
      explanation:
        'Neither design can get a value across the partition, ' +
        'so their medians mostly measure the wait for the heal. ' +
        'After it, gossip is a little faster, because each side has already shared its values. ' +
        'With the registry, the side without n1 has shared nothing.',
      plan: (seed) =>
        buildPlan(seed, { faults: [createHalvesFault(nodes, partition)], until: partition.to + repairMs }),
      metrics: [metrics.lostValues, metrics.medianLatency, metrics.convergenceTime],
    },
  ],
}

export default comparison
