import {
  bytesPerValueMetric,
  type Comparison,
  convergenceTimeMetric,
  halfCoverageTimeMetric,
  lostValuesMetric,
  maxLatencyMetric,
  medianLatencyMetric,
  messagesPerValueMetric,
} from '#demos'
import {
  buildPeriodicPlan,
  createRng,
  gridTopology,
  pickRandom,
  randomBroadcasts,
  broadcastWorkload as workload,
} from '#scenarios'
import type { Plan, PlanDraft } from '#trace'

const programs = 'solutions/2-gossip-protocol/3-gossip-timer/references'
const nodes = Object.keys(gridTopology(5))
const values = 20
const everyMs = 150
const latencyMs = 10
const calmMs = 2000
const awayMs = 1000
const loss = 0.3
const lastWriteAt = 50 + (values - 1) * everyMs

function plan(seed: number, lingerMs: number, more: Partial<Plan> = {}): PlanDraft {
  const random = createRng(seed, 'push-pull')
  const requests = randomBroadcasts(random, nodes, { count: values, from: 50, everyMs })
  return buildPeriodicPlan(nodes, requests, {
    latency: { kind: 'constant', ms: latencyMs },
    until: lastWriteAt + lingerMs,
    ...more,
  })
}

const soonness = [halfCoverageTimeMetric(workload), medianLatencyMetric(workload), maxLatencyMetric(workload)]

const comparison: Comparison = {
  slug: 'push-pull',
  title: 'Push, pull, push-pull',
  question: `Every 100 ms each of ${nodes.length} nodes turns to one random peer. Does it tell what it knows, ask what the other knows, or both? A message takes ${latencyMs} ms; ${values} values come, one every ${everyMs} ms.`,
  contenders: [
    { name: 'push', program: `${programs}/push.ts`, what: 'tells the peer all it knows' },
    { name: 'pull', program: `${programs}/pull.ts`, what: 'asks the peer, and is told all it knows' },
    { name: 'push-pull', program: `${programs}/push-pull.ts`, what: 'tells all, and is told what it lacks' },
  ],
  trials: [
    {
      name: 'calm',
      title: `Nothing goes wrong. Counted until ${calmMs / 1000} s after the last value.`,
      plan: (seed) => plan(seed, calmMs),
      metrics: [messagesPerValueMetric(workload), bytesPerValueMetric(workload), ...soonness],
    },
    {
      name: 'loss',
      title: `Of all messages ${100 * loss} % are lost.`,
      plan: (seed) => plan(seed, 3000, { loss }),
      metrics: soonness,
    },
    {
      name: 'restart',
      title: `After the last value one node crashes, and is back ${awayMs / 1000} s later with an empty memory.`,
      plan(seed) {
        const at = lastWriteAt + 1500
        const node = pickRandom(createRng(seed, 'crash'), nodes)
        return plan(seed, 5000, { faults: [{ kind: 'crash', node, at, restartAt: at + awayMs }] })
      },
      metrics: [lostValuesMetric(workload), convergenceTimeMetric(workload)],
    },
  ],
}

export default comparison
