import { type Example, fail, type Problem, step } from '#checks'
import { definePlans, nodeIds, partition, partitionInHalf, replicaDefaults } from '#scenarios'
import { listMessagesAfterUpdates } from '../../../shared/example-messages.ts'
import { finalRead } from '../../../shared/metrics.ts'
import { addRequest as add, removeRequest as remove } from '../../../shared/sets.ts'
import { contract } from './checks.ts'

const describeSetup = (element: string): string =>
  `During a partition, n2 adds ${element} again, and then n1 removes it. After each update, the table shows the first message from that node that gets through.`

export const example: Example = {
  setup: describeSetup('milk'),
  solutionNote: "The tag n1#1 names n1's first add.",
  plan: () =>
    definePlans({ ...replicaDefaults, contract })({
      latency: { kind: 'constant', ms: 10 },
      nodes: nodeIds(2),
      faults: [partition('halves', 1500, 3000, partitionInHalf(nodeIds(2)))],
      requests: [
        { at: 100, node: 'n1', body: add('milk') },
        { at: 1600, node: 'n2', body: add('milk') },
        { at: 2000, node: 'n1', body: remove('milk') },
      ],
      readAt: 8100,
    }),
  expects: { convergesByEnd: true },
  table: { pickMessages: listMessagesAfterUpdates },
  earlierDesign: '2P-Set (4.2)',
  metrics: [finalRead],
  withIntegers: { values: { milk: 42 }, setup: describeSetup('42') },
}

export const problem: Problem = {
  task: '4.2',
  name: 'An element can be added again',
  expects: { convergesByEnd: true },
  plan: example.plan,
  *evaluate(run) {
    if (!run.replicas.stored.has('milk') || run.replicas.nodesMissing('milk').length < run.nodes.length)
      return
    yield fail({
      reason: 'add-lost',
      message:
        'n2 acknowledged a second add of "milk", but the tombstone from n1 hides that add too, forever.',
      value: 'milk',
      steps: [
        ...run.requests('add', 'remove').map((update) => step.requested(update, 'milk')),
        step.missing(run.trace.end.at, 'n1 still didn\'t have "milk".', { node: 'n1', value: 'milk' }),
      ],
    })
  },
}
