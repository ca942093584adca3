import type { Example, Problem } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, gridTopology } from '#scenarios'
import { checkNoLostValues, broadcastWorkload as workload } from '#sets'
import { messagesSent, nodesReached } from '../../../shared/metrics.ts'

export const example: Example = {
  setup: 'One value on a 3×3 grid, with n1 and n9 in opposite corners.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: gridTopology(3),
      requests: [broadcastRequest(100, 'n1', 42)],
    }),
  expects: { convergesByEnd: true },
  checks: ['forwards'],
  table: { countsCopies: true },
  earlierDesign: 'No forwarding',
  metrics: [nodesReached, messagesSent],
}

export const problem: Problem = {
  name: 'Every value reaches every node',
  expects: { convergesByEnd: true },
  plan: example.plan,
  evaluate: (run) => checkNoLostValues(run, workload),
}
