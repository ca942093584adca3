import { type Example, type ExampleMetric, fail, format, type Problem, step, sum } from '#checks'
import { broadcastObserver, broadcastRequest, definePlans, nodeIds } from '#scenarios'
import { usesCustomEncoding } from '#sets'
import { getMessageBytes, type SentMessage } from '#trace'
import { contract } from './scenarios.ts'

const idleCopies: ExampleMetric = {
  heading: 'values sent from 2 s to 5 s',
  measure(run) {
    if (usesCustomEncoding(run)) return "can't be counted"
    const sent = run.messages({ since: 2000, before: 5000 })
    return format.number(sum(sent.map(({ event }) => run.replicas.countValuesIn(event.body))))
  },
}

export const example: Example = {
  setup: 'Two nodes start with different values. Later, n1 gets one more.',
  solutionNote:
    "A node starts an exchange every 400 ms. Its digest matches the peer's only if their sets match.",
  plan: () =>
    definePlans({ contract, observe: broadcastObserver })({
      nodes: nodeIds(2),
      latency: { kind: 'constant', ms: 10 },
      requests: [
        broadcastRequest(100, 'n1', 41),
        broadcastRequest(100, 'n1', 42),
        broadcastRequest(100, 'n2', 43),
        broadcastRequest(600, 'n1', 44),
      ],
      until: 5100,
    }),
  expects: { convergesByEnd: true },
  table: { messages: 'all', comparesSets: true },
  earlierDesign: 'Sending the whole set (2.3)',
  metrics: [idleCopies],
}

export const problem: Problem = {
  task: '2.3',
  name: 'Stops sending values once the nodes are in sync',
  picture: 'bytes',
  plan: example.plan,
  *evaluate(run) {
    const last = run.events('learn').at(-1)
    const later = run.messages().filter(({ event }) => event.at > (last?.at ?? 0))
    const countValues = ({ event }: SentMessage) => run.replicas.countValuesIn(event.body)
    const final = later.findLast((sent) => countValues(sent) > 0)?.event
    if (last === undefined || final === undefined) return
    const copies = format.number(sum(later.map(countValues)))
    const traffic = format.bytes(sum(later.map(getMessageBytes)))
    yield fail({
      reason: 'redundant-state-transfer',
      message:
        `After both nodes had all ${run.replicas.stored.size} values, ` +
        `they sent each other ${copies} more copies (${traffic}) in under 5 s. ` +
        'None was new.',
      counted: { noun: 'message', messages: later, sizeOf: getMessageBytes },
      steps: [
        step.event(last, `${last.node} stored its last value. The nodes were in sync.`),
        step.event(final, `${final.src} was still sending values that ${final.dest} had.`),
      ],
    })
  },
}
