import { type Example, format, type Problem } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, fullMeshTopology } from '#scenarios'
import { checkNoLostValues, broadcastWorkload as workload } from '#sets'
import { messagesUntil, nodesReached } from '../../../shared/metrics.ts'

/** Gossip never stops, so a count of all messages would mostly measure the length of the run. */
const messagesToSpread = messagesUntil(
  'messages while a node lacked it',
  (run) => run.events('learn')[run.nodes.length - 1]?.at ?? Infinity,
)

export const example: Example = {
  setup:
    'One value on a full mesh of 25 nodes that loses 20% of its messages. All nodes start at the same moment.',
  solutionNote: 'Every 150 ms, a node tells 2 random neighbors.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: fullMeshTopology(25),
      // Timers that fire together make each round one row.
      startSpreadMs: 0,
      loss: 0.2,
      requests: [broadcastRequest(100, 'n13', 42)],
      settleMs: 5000,
      lingerMs: 100,
    }),
  expects: { convergesByEnd: true },
  // With this step, a round's losses and its arrivals, 10 ms later, share a row.
  table: { stepMs: 80 },
  earlierDesign: 'Spanning tree (1.2)',
  metrics: [nodesReached, messagesToSpread],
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
