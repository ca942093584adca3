import { type Example, type ExampleMetric, format, type Problem } from '#checks'
import { nodeIds, partition, partitionInHalf, times } from '#scenarios'
import { envelopeBytes } from '#trace'
import { listFinalValues } from '../../shared/metrics.ts'
import { converges } from './checks.ts'
import { earlierDeadlineMs, planWrites } from './scenarios.ts'

const keys = times(60, (index) => `k${index + 1}`)

const keysCopied: ExampleMetric = {
  heading: 'keys on n2 after 5 s',
  measure: (run) => `${listFinalValues(run, 'n2').length} of ${keys.length}`,
}

const largestMessage: ExampleMetric = {
  heading: 'largest message',
  measure(run) {
    const sizes = run.messages().map(({ event }) => envelopeBytes(event.src, event.dest, event.body))
    return format.bytes(Math.max(0, ...sizes))
  },
}

export const example: Example = {
  setup: 'n2 misses writes to 60 keys. The network drops any message over 1,400 bytes.',
  plan: () =>
    planWrites(
      keys.map((key, index) => ({ at: 100, node: 'n1', key, value: 1000 + index })),
      {
        nodes: nodeIds(2),
        faults: [partition('halves', 50, 500, partitionInHalf(nodeIds(2)))],
        until: 600 + earlierDeadlineMs,
      },
      keys,
    ),

  earlierDesign: 'Sending the whole store (4.3)',
  metrics: [keysCopied, largestMessage],
}

export const problem: Problem = {
  task: '4.3',
  name: 'Every node gets every key',
  expects: { convergeWithinMs: earlierDeadlineMs },
  plan: example.plan,
  evaluate: (run) => converges(run, earlierDeadlineMs),
}
