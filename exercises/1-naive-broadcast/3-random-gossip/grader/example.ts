import { type Example, format, type Problem } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, gridTopology } from '#scenarios'
import { checkNoLostValues, broadcastWorkload as workload } from '#sets'
import { messagesSent, nodesReached } from '../../../shared/metrics.ts'

export const example: Example = {
  setup: 'One value on a 5×5 grid that loses 20% of its messages.',
  solutionNote: 'Every 200 ms, a node tells up to 3 random neighbors.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: gridTopology(5),
      loss: 0.2,
      requests: [broadcastRequest(100, 'n1', 42)],
      settleMs: 5000,
      lingerMs: 100,
    }),
  expects: { convergesByEnd: true },
  story: { stepMs: 100 },
  earlierDesign: 'Spanning tree (1.2)',
  metrics: [nodesReached, messagesSent],
}

export const problem: Problem = {
  task: '1.2',
  name: 'Every value reaches every node, even if a message is lost',
  expects: { convergesByEnd: true },
  plan: example.plan,
  evaluate(run) {
    const finding = checkNoLostValues(run, workload)
    const lost = run.messages().filter(({ deliveries }) => deliveries.length === 0)
    const lostMessages = format.count(lost.length, 'message')
    const missedNodes = format.count(run.replicas.nodesMissing(42).length, 'node')
    const message = `The network lost ${lostMessages}, and ${missedNodes} never got the value.`
    return finding.kind === 'fails' ? { ...finding, message } : finding
  },
}
