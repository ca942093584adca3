import { type Comparison, createHalvesFault, broadcastMetrics as metrics } from '#demos'
import {
  buildPeriodicPlan,
  broadcastContract as contract,
  createRng,
  gridTopology,
  pickRandom,
  randomBroadcasts,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'

const programDir = 'solutions/2-gossip-protocol/5-tuning/references'
const topology = gridTopology(5)
const nodes = Object.keys(topology)
const valueCount = 40
const writes = { from: 100, everyMs: 50 }
const latencyMs = 10
const partition = { from: 1000, to: 4000 }
const downtimeMs = 1000
const settleMs = 2000
/** Long enough for any design with a repair mechanism to converge. */
const repairMs = 5000
const lastWriteAt = writes.from + (valueCount - 1) * writes.everyMs
const halfwayAt = writes.from + (valueCount / 2) * writes.everyMs

/** Broadcasts at random nodes. The run ends `lingerMs` after the last write or fault. */
function buildPlan(seed: number, lingerMs: number, faults: Fault[] = [], faultsEndAt = 0): PlanDraft {
  const rng = createRng(seed, 'spreading')
  const requests = randomBroadcasts(rng, nodes, { count: valueCount, ...writes })
  return buildPeriodicPlan(nodes, requests, {
    topology,
    contract,
    faults,
    latency: { kind: 'constant', ms: latencyMs },
    until: Math.max(lastWriteAt, faultsEndAt) + lingerMs,
  })
}

/** The programs' tree is rooted at n1, and n2 to n6 are interior nodes. */
function pickInteriorNode(seed: number): string {
  return pickRandom(createRng(seed, 'crash'), ['n2', 'n3', 'n4', 'n5', 'n6'])
}

const comparison: Comparison = {
  slug: 'spreading',
  title: 'Flood, tree, gossip, hybrid',
  question: `How should a value get from one node to all the others? There are ${nodes.length} nodes with ${latencyMs} ms of latency. Clients broadcast ${valueCount} values, one every ${writes.everyMs} ms.`,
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
      name: 'calm',
      title: `No faults. Measured until ${settleMs / 1000} s after the last value.`,
      plan: (seed) => buildPlan(seed, settleMs),
      metrics: [metrics.messagesPerValue, metrics.bytesPerValue, metrics.medianLatency, metrics.maxLatency],
    },
    {
      name: 'crash',
      title: 'Halfway through the writes, an interior tree node crashes permanently.',
      plan: (seed) =>
        buildPlan(seed, repairMs, [{ kind: 'crash', node: pickInteriorNode(seed), at: halfwayAt }]),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
    {
      name: 'restart',
      title: `The same node crashes and restarts ${downtimeMs / 1000} s later with empty state.`,
      plan(seed) {
        const restartAt = halfwayAt + downtimeMs
        const crash: Fault = { kind: 'crash', node: pickInteriorNode(seed), at: halfwayAt, restartAt }
        return buildPlan(seed, repairMs, [crash])
      },
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
    {
      name: 'partition',
      title: `The network is partitioned in half for ${(partition.to - partition.from) / 1000} s, and both sides accept writes.`,
      plan: (seed) => buildPlan(seed, repairMs, [createHalvesFault(nodes, partition)], partition.to),
      metrics: [metrics.lostValues, metrics.convergenceTime],
    },
  ],
}

export default comparison
