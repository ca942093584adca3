import { type Example, fail, format, type Problem, step } from '#checks'
import { broadcastRequest, definePlans, nodeIds, periodicDefaults } from '#scenarios'
import { timeAfterRestart } from '../../../shared/metrics.ts'

const restartAt = 1000

export const example: Example = {
  setup: 'Five nodes. n5 is down while a value spreads, and restarts empty.',
  solutionNote: 'Every 200 ms, a node pushes to 2 random peers.',
  plan: () =>
    definePlans(periodicDefaults)({
      nodes: nodeIds(5),
      latency: { kind: 'constant', ms: 10 },
      requests: [broadcastRequest(200, 'n1', 42)],
      faults: [{ kind: 'crash', node: 'n5', at: 200, restartAt }],
      until: restartAt + 5000,
    }),
  expects: { convergesByEnd: true },
  table: { messages: 'totals', stepMs: 200 },
  earlierDesign: 'Forwarding once (2.1)',
  metrics: [timeAfterRestart],
}

export const problem: Problem = {
  task: '2.1',
  name: 'A node that restarts catches up',
  expects: { convergesByEnd: true },
  plan: example.plan,
  *evaluate(run) {
    const start = run.events('start').at(-1)
    const last = run.messages().at(-1)
    if (start === undefined || last === undefined || last.event.at >= start.at) return
    yield fail({
      reason: 'value-missing',
      message:
        `n5 restarted at ${format.time(start.at)} and never got 42. ` +
        `The other nodes had stopped gossiping at ${format.time(last.event.at)}.`,
      value: 42,
      steps: [
        step.event(last.event, `${last.event.src} sent the last message of the run.`, 42),
        step.event(start, 'n5 restarted.'),
        step.missing(run.trace.end.at, 'No node ever sent 42 again.', { node: 'n5', value: 42 }),
      ],
    })
  },
}
