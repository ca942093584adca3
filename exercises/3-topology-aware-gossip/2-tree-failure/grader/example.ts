import { type Example, fail, format, type Problem, step } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, fullMeshTopology } from '#scenarios'
import { nodesReached, timeToReachAll } from '../../../shared/metrics.ts'
import { describeOutages } from './checks.ts'

export const example: Example = {
  setup: 'Ten nodes. n1 crashes just before a write.',
  solutionNote: 'Its root is n1, and it waits 500 ms for acks.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: fullMeshTopology(10),
      allowsAnyLink: true,
      requests: [broadcastRequest(1200, 'n2', 42)],
      faults: [{ kind: 'crash', node: 'n1', at: 1100 }],
      // The task lets a program use this request as its timer.
      polls: [{ from: 500, everyMs: 500, rounds: [[{ type: 'check_acks' }]] }],
      settleMs: 2000,
      lingerMs: 100,
    }),
  expects: { convergesByEnd: true },
  table: { messages: 'values' },
  earlierDesign: 'The tree without acks (3.1)',
  metrics: [nodesReached, timeToReachAll],
}

export const problem: Problem = {
  task: '3.1',
  name: 'Every live node gets the value',
  expects: { convergesByEnd: true },
  plan: () => ({ ...example.plan(), polls: [] }),
  *evaluate(run) {
    const missing = run.replicas.nodesMissing(42)
    const [write] = run.requests('broadcast')
    const [lost] = run.messages({ to: 'n1', carrying: 42 })
    if (missing.length === 0 || write === undefined || lost === undefined) return
    yield fail({
      reason: 'subtree-cut-off',
      nodes: missing,
      message: `n1 crashed, and ${missing.length} of the 9 live nodes never got 42: ${format.list(missing, 6)}.`,
      value: 42,
      steps: [
        ...describeOutages(run, write.invokedAt),
        step.requested(write, 42),
        step.cause(step.sent(lost, 42)),
        step.note(run.trace.end.at, `${format.list(missing, 6)} could only have gotten 42 through n1.`),
      ],
    })
  },
}
