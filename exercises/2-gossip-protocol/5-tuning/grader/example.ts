import { type Example, type ExampleMetric, fail, format, measureLatency, type Problem, step } from '#checks'
import { broadcastObserver, broadcastRequest, definePlans, gridTopology, nodeIds } from '#scenarios'
import { timeToReachAll } from '../../../shared/metrics.ts'
import { limits } from './checks.ts'
import { contract } from './scenarios.ts'

const nodes = nodeIds(25)
const fanout = 2
const writeAt = 300
const durationMs = 2000

const configuredInterval: ExampleMetric = {
  heading: 'configured interval',
  measure: (run) => format.duration(Number(run.requests('configure')[0]?.request.gossip_interval_ms)),
}

const messageRate: ExampleMetric = {
  heading: 'messages/s',
  measure: (run) => format.metric((1000 * run.messages({ since: writeAt }).length) / durationMs),
}

/** Clients choose the settings, so the table doesn't reveal our defaults. They take turns, to keep the timers out of phase. */
function planWithInterval(intervalMs: number) {
  const body = { type: 'configure', fanout, gossip_interval_ms: intervalMs }
  const configures = nodes.map((node, index) => ({
    at: (index * intervalMs) / nodes.length,
    client: 'c0',
    node,
    body,
  }))
  return definePlans({ contract, observe: broadcastObserver, allowsAnyLink: true })({
    topology: gridTopology(5),
    latency: { kind: 'constant', ms: 100 },
    requests: [...configures, broadcastRequest(writeAt, 'n1', 42)],
    until: writeAt + durationMs,
  })
}

export const example: Example = {
  setup:
    'One value on 25 nodes. Each message takes 100 ms, and a client has configured a fanout of 2 and an interval of 50 ms.',
  solutionNote: "These aren't its defaults, and they're too slow to pass.",
  plan: () => planWithInterval(50),
  table: { stepMs: 100 },
  earlierDesign: 'Push gossip (2.3)',
  metrics: [configuredInterval, timeToReachAll, messageRate],
}

export const problem: Problem = {
  task: '2.3',
  setup: 'One value on 25 nodes. Each message takes 100 ms, the fanout is 2, and the interval is 200 ms.',
  name: `Reaches every node in under ${limits.medianMs} ms`,
  expects: { latency: { maxMs: limits.medianMs } },
  plan: () => {
    const { topology: _topology, ...plan } = planWithInterval(200)
    return plan
  },
  *evaluate(run) {
    const learns = run.events('learn')
    const first = learns[0]
    const last = learns[run.nodes.length - 1]
    const latencyMs = measureLatency(run, { value: 42, requestedAt: writeAt })
    if (first === undefined || last === undefined || latencyMs < limits.medianMs) return
    yield fail({
      reason: 'latency-too-high',
      message: `42 took ${format.duration(latencyMs)} to reach all 25 nodes. This task allows a median of ${limits.medianMs} ms.`,
      value: 42,
      steps: [
        step.event(first, `${first.node} stored 42.`),
        step.event(last, `${last.node} was the last node to get 42.`),
      ],
    })
  },
}
