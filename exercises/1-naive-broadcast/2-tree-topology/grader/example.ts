import { applyRule, type Example, type Problem } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, gridTopology } from '#scenarios'
import { messagesSent, timeToReachAll } from '../../../shared/metrics.ts'
import { limitsForwards } from './checks.ts'

export const example: Example = {
  setup: 'One value on a 3×3 grid, with n1 and n9 in opposite corners.',
  solutionNote: 'Its root is n1.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: gridTopology(3),
      requests: [broadcastRequest(100, 'n9', 42)],
    }),
  expects: { convergesByEnd: true },
  checks: ['forwards'],
  table: { countsCopies: true },
  earlierDesign: 'Flooding (1.1)',
  metrics: [messagesSent, timeToReachAll],
}

export const problem: Problem = {
  task: '1.1',
  name: 'Sends each node one copy of a value',
  plan: example.plan,
  evaluate(run) {
    const finding = applyRule(limitsForwards, run)
    if (finding.kind !== 'fails') return finding
    const { actual, expected } = finding
    const redundant = Number(actual) - Number(expected)
    const message =
      `One value took ${actual} messages to reach ${expected} other nodes, ` +
      `so ${redundant} of them were redundant.`
    return { ...finding, message, counted: { noun: 'message', messages: run.forwards({ carrying: 42 }) } }
  },
}
