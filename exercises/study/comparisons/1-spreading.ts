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
const settleMs = 2000
/** The time allowed for repairs: long enough for any design with a repair mechanism to converge. */
const repairMs = 5000
const halfwayAt = writes.from + (valueCount / 2) * writes.everyMs
const writesEndAt = writes.from + valueCount * writes.everyMs
/** Restarts follow the writes, so that catching up is only the wait to be picked. That varies widely, so there are many. */
const restarts = nodes.slice(-10).map((node, index) => {
  const at = writesEndAt + 700 + 310 * index
  return { kind: 'crash', node, at, restartAt: at + 100 } as const
})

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
      chooseWhen: 'the links are fixed, and values must get past a crashed node quickly',
      price: 'up to two messages per link, and no repair after a restart or partition',
    },
    {
      name: 'tree',
      program: `${programDir}/tree.ts`,
      description: 'forwards each new value along a tree with four children per node',
      chooseWhen: 'messages are costly, and nodes and links rarely fail',
      price: 'one failure loses values for good',
    },
    {
      name: 'gossip',
      program: `${programDir}/periodic.ts`,
      description: 'sends its full state to two random peers every 100 ms',
      chooseWhen: 'faults are common, and a delay of several rounds is acceptable',
      price: 'the highest latency without faults, and the most bytes',
    },
    {
      name: 'hybrid',
      program: `${programDir}/hybrid.ts`,
      description:
        'sends its full state to a random peer every 500 ms, and forwards any new value along the tree',
      chooseWhen: 'you need both low latency and eventual delivery',
      price: 'two mechanisms to maintain, and slow repair after a crash or partition',
    },
  ],
  trials: [
    {
      name: 'fault-free',
      title: `No faults. Measured until ${settleMs / 1000} s after the last value.`,
      explanation:
        "This tree beats the flood's latency because it may use any link, so its longest path has 5 hops, " +
        "where the grid's has 8. " +
        "A tree that keeps only some of the grid's links, as in 1.2, is never faster than the flood.",
      plan: (seed) => buildPlan(seed, { lingerMs: settleMs }),
      metrics: [metrics.messagesPerValue, metrics.bytesPerValue, metrics.medianLatency, metrics.maxLatency],
    },
    {
      name: 'crash',
      title:
        'Halfway through the writes, an interior tree node crashes permanently. No client uses that node.',
      explanation:
        'The tree has only one path between two nodes, so the crash splits it, ' +
        'and every later value misses some nodes. ' +
        'The grid has other paths, and periodic gossip picks new peers in every round.',
      plan: (seed) => buildPlan(seed, { faults: [crashInteriorNode(seed)] }),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
    {
      name: 'restart',
      title: `After the last value, ${restarts.length} leaves of the tree restart in turn with empty state.`,
      explanation:
        'The flood and the tree send each value once, so a node never gets its values back. ' +
        'The other two refill it once a peer picks it. ' +
        'The hybrid gossips at a tenth of the rate, so its nodes wait longer.',
      plan: (seed) =>
        buildPlan(seed, { faults: restarts, until: (restarts.at(-1)?.restartAt ?? 0) + repairMs }),
      metrics: [metrics.lostValues, metrics.catchUpTime],
    },
    {
      name: 'partition',
      title: `The network is partitioned in half for ${partitionSeconds} s, and both sides accept writes.`,
      explanation:
        'The flood and the tree never resend a value, so only the other two repair the gaps after the heal. ' +
        'The hybrid gossips at a tenth of the rate, so it takes longer.',
      plan: (seed) =>
        buildPlan(seed, { faults: [createHalvesFault(nodes, partition)], until: partition.to + repairMs }),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
  ],
}

export default comparison
