import {
  bytesPerValueMetric,
  type Comparison,
  convergenceTimeMetric,
  lostValuesMetric,
  maxLatencyMetric,
  medianLatencyMetric,
  messagesPerValueMetric,
} from '#demos'
import {
  buildPeriodicPlan,
  createRng,
  gridTopology,
  partitionInHalf,
  randomBroadcasts,
  broadcastWorkload as workload,
} from '#scenarios'
import type { Fault, Plan, PlanDraft } from '#trace'

const programs = 'solutions/2-gossip-protocol/3-gossip-timer/references'
const nodes = Object.keys(gridTopology(5))
const values = 30
const everyMs = 100
const lastWriteAt = 50 + (values - 1) * everyMs
const lingerMs = 2000
const repairMs = 3000
const cut = { from: 1000, to: 3000 }

function plan(seed: number, faults: Fault[] = [], more: Partial<Plan> = {}): PlanDraft {
  const random = createRng(seed, 'registry')
  const requests = randomBroadcasts(random, nodes, { count: values, from: 50, everyMs })
  return buildPeriodicPlan(nodes, requests, {
    latency: { kind: 'constant', ms: 10 },
    faults,
    until: lastWriteAt + lingerMs,
    ...more,
  })
}

const comparison: Comparison = {
  slug: 'registry',
  title: 'Gossip, or a central registry',
  question: `One node that knows everything, or none in particular? There are ${nodes.length} nodes, and ${values} values come, one every ${everyMs} ms. Every 100 ms each node turns to the registry, or to a random peer.`,
  contenders: [
    {
      name: 'registry',
      program: `${programs}/registry.ts`,
      what: 'n1 numbers all values; the others bring it theirs and fetch what is new',
    },
    {
      name: 'gossip',
      program: `${programs}/push-pull.ts`,
      what: 'tells a random peer all, and is told what it lacks',
    },
  ],
  trials: [
    {
      name: 'calm',
      title: `Nothing goes wrong. Counted until ${lingerMs / 1000} s after the last value.`,
      plan: (seed) => plan(seed),
      metrics: [
        messagesPerValueMetric(workload),
        bytesPerValueMetric(workload),
        medianLatencyMetric(workload),
        maxLatencyMetric(workload),
      ],
    },
    {
      name: 'crash',
      title: 'Halfway n1 crashes for good. What clients bring to the others is acknowledged as before.',
      plan: (seed) => plan(seed, [{ kind: 'crash', node: 'n1', at: lastWriteAt / 2 }]),
      metrics: [lostValuesMetric(workload), convergenceTimeMetric(workload)],
    },
    {
      name: 'partition',
      title: `The network is cut in two halves for ${(cut.to - cut.from) / 1000} s, and both take values.`,
      plan(seed) {
        const faults: Fault[] = [{ kind: 'partition', name: 'halves', ...cut, links: partitionInHalf(nodes) }]
        return plan(seed, faults, { until: cut.to + repairMs })
      },
      metrics: [lostValuesMetric(workload), medianLatencyMetric(workload), convergenceTimeMetric(workload)],
    },
  ],
}

export default comparison
