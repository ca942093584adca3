import { type Example, fail, format, type Problem, step } from '#checks'
import { findFirstArrivals, getPropagationPath } from '#gossip'
import { broadcastDefaults, broadcastRequest, definePlans, lineTopology } from '#scenarios'
import { messagesSent, timeToReachAll } from '../../../shared/metrics.ts'

/** Nodes have a second to build their tree. */
const writeAt = 1100

export const example: Example = {
  setup: 'One value on 12 nodes. The suggested topology is a line, but any node can reach any other.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: lineTopology(12),
      allowsAnyLink: true,
      requests: [broadcastRequest(writeAt, 'n12', 42)],
    }),
  expects: { convergesByEnd: true },
  table: { countsCopies: true, messages: 'values' },
  earlierDesign: 'Following the line (1.2)',
  metrics: [messagesSent, timeToReachAll],
}

export const problem: Problem = {
  task: '1.2',
  name: 'Reaches every node in a few hops',
  picture: 'tree',
  plan: example.plan,
  *evaluate(run) {
    const arrivals = findFirstArrivals(run)
    const last = arrivals.get('n1 42')
    if (last === undefined || last.hops < 11) return
    const elapsed = format.time(last.delivery.at - writeAt)
    yield fail({
      reason: 'deep-tree',
      nodes: [last.node],
      message: `The value took ${last.hops} hops and ${elapsed} to get from n12 to n1. A direct message takes 10 ms.`,
      value: 42,
      steps: getPropagationPath(arrivals, last).map(({ node, from, hops, delivery }) => {
        const text = from ? `Hop ${hops}: ${node} got 42 from ${from}.` : `A client broadcast 42 to ${node}.`
        return step.event(delivery, text, 42)
      }),
    })
  },
}
