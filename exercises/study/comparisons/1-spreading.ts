import { type Comparison, createHalvesFault, broadcastMetrics as metrics } from '#demos'
import {
  broadcastDefaults,
  createRng,
  definePlans,
  gridTopology,
  type PlanSetup,
  pickRandom,
  randomBroadcasts,
} from '#scenarios'

const programDir = 'solutions/2-gossip-protocol/5-tuning/references'
const topology = gridTopology(5)
const nodes = Object.keys(topology)
const valueCount = 40
const writes = { from: 100, everyMs: 50 }
const latencyMs = 10
const partition = { from: 1000, to: 4000 }
const downtimeMs = 1000
const settleMs = 2000
/** The time allowed for repairs: long enough for any design with a repair mechanism to converge. */
const repairMs = 5000
const halfwayAt = writes.from + (valueCount / 2) * writes.everyMs

const plan = definePlans({
  ...broadcastDefaults,
  topology,
  latency: { kind: 'constant', ms: latencyMs },
  readAt: 'never',
})

/** Clients avoid the node that crashes. Otherwise, whether it took a value down with it would depend on the seed. */
function buildPlan(seed: number, setup: PlanSetup) {
  const targets = nodes.filter((node) => node !== crashInteriorNode(seed).node)
  const requests = randomBroadcasts(createRng(seed, 'spreading'), targets, { count: valueCount, ...writes })
  return plan({ requests, lingerMs: repairMs, ...setup })
}

/** The programs' tree is rooted at n1, and n2 to n6 are interior nodes. */
function crashInteriorNode(seed: number) {
  const node = pickRandom(createRng(seed, 'crash'), ['n2', 'n3', 'n4', 'n5', 'n6'])
  return { kind: 'crash', node, at: halfwayAt } as const
}

const partitionSeconds = (partition.to - partition.from) / 1000

const comparison: Comparison = {
  slug: 'spreading',
  title: 'Flood, tree, gossip, hybrid',
  question:
    'How should a value get from one node to all the others? ' +
    `There are ${nodes.length} nodes with ${latencyMs} ms of latency. ` +
    `Clients broadcast ${valueCount} values, one every ${writes.everyMs} ms.`,
  contenders: [
    {
      name: 'flood',
      program: `${programDir}/flood.ts`,
      description: 'forwards each new value to all neighbors in a 5×5 grid',
    },
    {
      name: 'tree',
      program: `${programDir}/tree.ts`,
      description: 'forwards each new value along a tree with four children per node',
    },
    {
      name: 'gossip',
      program: `${programDir}/periodic.ts`,
      description: 'sends its full state to two random peers every 100 ms',
    },
    {
      name: 'hybrid',
      program: `${programDir}/hybrid.ts`,
      description: 'uses the tree and sends its full state to a random peer every 500 ms',
    },
  ],
  trials: [
    {
      name: 'fault-free',
      title: `No faults. Measured until ${settleMs / 1000} s after the last value.`,
      plan: (seed) => buildPlan(seed, { lingerMs: settleMs }),
      metrics: [metrics.messagesPerValue, metrics.bytesPerValue, metrics.medianLatency, metrics.maxLatency],
    },
    {
      name: 'crash',
      title:
        'Halfway through the writes, an interior tree node crashes permanently. No client uses that node.',
      plan: (seed) => buildPlan(seed, { faults: [crashInteriorNode(seed)] }),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
    {
      name: 'restart',
      title: `The same node crashes and restarts ${downtimeMs / 1000} s later with empty state.`,
      plan: (seed) =>
        buildPlan(seed, { faults: [{ ...crashInteriorNode(seed), restartAt: halfwayAt + downtimeMs }] }),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
    {
      name: 'partition',
      title: `The network is partitioned in half for ${partitionSeconds} s, and both sides accept writes.`,
      plan: (seed) =>
        buildPlan(seed, { faults: [createHalvesFault(nodes, partition)], until: partition.to + repairMs }),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
  ],
}

export default comparison
