import { type Example, format, type Problem } from '#checks'
import {
  broadcastDefaults,
  broadcastRequest,
  definePlans,
  lineTopology,
  nodeIds,
  partition,
  partitionInHalf,
} from '#scenarios'
import { checkNoLostValues, broadcastWorkload as workload } from '#sets'
import { timeAfterHeal } from '../../../shared/metrics.ts'

export const example: Example = {
  setup: 'Four nodes in a line, and a write on each side of a partition.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: lineTopology(4),
      requests: [broadcastRequest(200, 'n1', 7), broadcastRequest(300, 'n4', 8)],
      faults: [partition('halves', 100, 3000, partitionInHalf(nodeIds(4)))],
      readAt: 8000,
      lingerMs: 1100,
    }),
  expects: { convergesByEnd: true },
  checks: ['available'],
  table: { messages: 'types' },
  earlierDesign: 'Flooding (1.1)',
  metrics: [timeAfterHeal],
}

export const problem: Problem = {
  task: '1.1',
  name: 'Converges after a partition heals',
  expects: { convergesByEnd: true },
  plan: example.plan,
  evaluate(run) {
    const finding = checkNoLostValues(run, workload)
    const gaps = [7, 8].flatMap((value) => {
      const missing = run.replicas.nodesMissing(value)
      return missing.length > 0 ? `${format.list(missing)} never got ${value}` : []
    })
    const message = `The partition healed, but ${gaps.join(', and ')}.`
    return finding.kind === 'fails' ? { ...finding, message } : finding
  },
}
