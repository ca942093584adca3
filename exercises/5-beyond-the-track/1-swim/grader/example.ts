import type { Example, ExampleMetric, Problem } from '#checks'
import { nodeIds, partition, partitionBetween } from '#scenarios'
import { trustsReachableNodes } from './checks.ts'
import { plan } from './scenarios.ts'

const crashAt = 8000

const falseSuspicions: ExampleMetric = {
  heading: 'suspicions before the crash',
  measure(run) {
    const suspicions = run
      .events('learn')
      .filter(({ at, record }) => at < crashAt && record?.state === 'suspect')
    return String(suspicions.length)
  },
}

export const example: Example = {
  setup:
    "Each cell is that node's view of n4. First only the link from n3 to n4 breaks, and later n4 crashes.",
  plan: () =>
    plan({
      nodes: nodeIds(4),
      startSpreadMs: 0,
      faults: [
        partition('one link', 500, 6000, partitionBetween(['n3'], ['n4'])),
        { kind: 'crash', node: 'n4', at: crashAt },
      ],
      readAt: 5500,
      until: crashAt + 33_000,
    }),
  story: { member: 'n4' },
  earlierDesign: 'Heartbeats to every node',
  metrics: [falseSuspicions],
}

export const problem: Problem = {
  name: 'One broken link causes no suspicion',
  plan: example.plan,
  evaluate(run) {
    const finding = trustsReachableNodes(run)
    const inOneSecond = run.messages({ since: 0 }).filter(({ event }) => event.at < 1000)
    const load = `Each of ${run.nodes.length} nodes sent ${inOneSecond.length / run.nodes.length} heartbeats a second.`
    return finding && { ...finding, message: `${load} Still, ${finding.message}` }
  },
}
