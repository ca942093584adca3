import { type Example, fail, format, type Problem, step } from '#checks'
import {
  broadcastDefaults,
  broadcastRequest,
  definePlans,
  fullMeshTopology,
  partition,
  partitionBetween,
} from '#scenarios'
import { timeAfterHeal } from '../../../shared/metrics.ts'

export const example: Example = {
  setup: 'Six nodes. A partition hides a write from n2, n5 and n6 for 2 s.',
  solutionNote:
    'In its tree, n5 and n6 are the children of n2. Every 200 ms, a node gossips with 1 random peer.',
  plan: () =>
    definePlans(broadcastDefaults)({
      topology: fullMeshTopology(6),
      allowsAnyLink: true,
      latency: { kind: 'constant', ms: 25 },
      requests: [broadcastRequest(1200, 'n1', 42)],
      faults: [partition('branch', 1100, 3100, partitionBetween(['n1', 'n3', 'n4'], ['n2', 'n5', 'n6']))],
      readAt: 18_100,
      lingerMs: 100,
    }),
  expects: { convergesByEnd: true },
  table: { messages: 'types' },
  earlierDesign: 'A tree that resends once (3.2)',
  metrics: [timeAfterHeal],
}

export const problem: Problem = {
  task: '3.2',
  name: 'Every node gets the value once the network heals',
  expects: { convergesByEnd: true },
  plan: example.plan,
  *evaluate(run) {
    const missing = run.replicas.nodesMissing(42)
    const [target = ''] = missing
    const sends = run.messages({ to: target, carrying: 42 })
    const last = sends.at(-1)?.event
    const heal = run.events('heal')[0]
    if (last === undefined) return
    const text = `No node sent 42 to ${target} again.`
    yield fail({
      reason: 'fallback-lost',
      nodes: missing,
      message:
        `A 2 s partition dropped every copy of 42 for ${format.list(missing)}. ` +
        'Fifteen seconds after it healed, 42 was still missing there.',
      value: 42,
      steps: [
        ...sends.slice(0, 3).map((sent) => step.sent(sent, 42)),
        heal && step.fault(heal),
        step.missing((heal ?? last).at, text, { node: last.src, value: 42 }),
      ],
    })
  },
}
