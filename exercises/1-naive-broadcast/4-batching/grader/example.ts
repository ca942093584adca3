import { type Example, type ExampleMetric, fail, format, type Problem, step } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, lineTopology } from '#scenarios'
import { messagesSent } from '../../../shared/metrics.ts'

const firstArrival: ExampleMetric = {
  heading: '41 reaches n3 at',
  measure(run) {
    const arrival = run.replicas.learned(41).get('n3')
    return arrival ? format.duration(arrival.at) : 'never'
  },
}

export const example: Example = {
  setup: 'Three nodes in a line. Three values arrive within 20 ms.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: lineTopology(3),
      requests: [
        broadcastRequest(100, 'n1', 41),
        broadcastRequest(110, 'n1', 42),
        broadcastRequest(120, 'n1', 43),
      ],
    }),
  expects: { convergesByEnd: true },
  checks: ['batches', 'flush-delay'],
  table: { messages: 'values' },
  earlierDesign: 'Flooding (1.1)',
  metrics: [messagesSent, firstArrival],
}

export const problem: Problem = {
  task: '1.1',
  name: 'Sends values that arrive together in one message',
  plan: example.plan,
  *evaluate(run) {
    const onLink = run.forwards({ from: 'n1', to: 'n2', since: 0 })
    const first = onLink[0]
    const last = onLink.at(-1)
    const values = run.replicas.stored.size
    if (first === undefined || last === undefined || onLink.length < values) return
    const messageCount = run.forwards({ since: 0 }).length
    const duration = format.time(last.event.at - first.event.at)
    yield fail({
      reason: 'one-value-per-message',
      message:
        `Three nodes sent ${messageCount} messages for ${values} values. ` +
        `In ${duration}, n1 sent n2 ${onLink.length} messages that could have been one.`,
      counted: { noun: 'message', messages: run.forwards({ since: 0 }) },
      steps: onLink.map((sent) => step.sent(sent)),
    })
  },
}
