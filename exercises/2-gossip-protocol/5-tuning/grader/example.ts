import { type Example, type ExampleMetric, fail, format, type Problem, step } from '#checks'
import { broadcastObserver, broadcastRequest, definePlans, gridTopology } from '#scenarios'
import { timeToReachAll } from '../../../shared/metrics.ts'
import { limits } from './checks.ts'
import { contract } from './scenarios.ts'

const messageRate: ExampleMetric = {
  heading: 'messages/s, with replies',
  measure: (run) => format.metric((1000 * run.messages({ since: 0 }).length) / run.endsAt),
}

export const example: Example = {
  setup: 'One value on 25 nodes. Each message takes 100 ms.',
  solutionNote: 'Its fanout is 8, and its interval is 110 ms.',
  plan: () =>
    definePlans({ contract, observe: broadcastObserver, allowsAnyLink: true })({
      topology: gridTopology(5),
      latency: { kind: 'constant', ms: 100 },
      requests: [broadcastRequest(100, 'n1', 42)],
      until: 1200,
    }),
  story: { stepMs: 50 },
  earlierDesign: 'Fanout 2 every 200 ms (2.3)',
  metrics: [timeToReachAll, messageRate],
}

export const problem: Problem = {
  task: '2.3',
  name: `Reaches every node in under ${limits.medianMs} ms`,
  expects: { latency: { maxMs: limits.medianMs } },
  plan: () => {
    const { topology: _topology, ...plan } = example.plan()
    return plan
  },
  *evaluate(run) {
    const learns = run.events('learn')
    const first = learns[0]
    const last = learns[run.nodes.length - 1]
    if (first === undefined || last === undefined || last.at - first.at < limits.medianMs) return
    yield fail({
      reason: 'latency-too-high',
      message: `42 took ${format.duration(last.at - first.at)} to reach all 25 nodes. This task allows a median of ${limits.medianMs} ms.`,
      value: 42,
      steps: [
        step.event(first, `${first.node} stored 42.`),
        step.event(last, `${last.node} was the last node to get 42.`),
      ],
    })
  },
}
