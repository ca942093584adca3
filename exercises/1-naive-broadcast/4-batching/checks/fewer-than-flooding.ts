import {
  countEdges,
  type Finding,
  formatNumber,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
} from '#checks'
import { isForward } from '#trace'
import { defaultLimits } from './batch-limits.ts'
import { batchesOf } from './batches.ts'

/**
 * At least so many times fewer forwards than flooding without echo takes, which sends each value 2E − (n − 1) times.
 * Judged where the values could fill a batch: what a few of them cost says nothing about batching.
 */
export function fewerThanFlooding(run: Run, workload: SetWorkload, times: number): Finding {
  const { length: nodes } = run.trace.plan.nodes
  const edges = countEdges(run.trace.plan)
  const { size: values } = getWritesByValue(run, workload)
  if (values < defaultLimits.maxBatch) return holds
  const flooding = values * (2 * edges - (nodes - 1))
  const most = Math.floor(flooding / times)
  const forwards = run.index.serverMessages.filter(isForward)
  const excess = forwards[most]
  if (excess === undefined) return holds
  return {
    kind: 'fails',
    at: excess.event.at,
    message: `${pluralize(values, 'value')} took ${pluralize(forwards.length, 'forward')}. Flooding them one by one takes ${formatNumber(values)} × (2E − (n − 1)) = ${formatNumber(flooding)} for ${pluralize(edges, 'edge')} and ${pluralize(nodes, 'node')}; ${times} times fewer are ${formatNumber(most)}.`,
    chain: filling(run),
  }
}

/** How well the batches were filled. */
function filling(run: Run): string[] {
  const sizes = batchesOf(run).map(({ values = [] }) => values.length)
  if (sizes.length === 0) return ['None of them was a batch.']
  const sum = sizes.reduce((total, size) => total + size, 0)
  return [
    `${pluralize(sizes.length, 'batch', 'batches')} left, with ${pluralize(sum / sizes.length, 'value')} in each on average, and ${formatNumber(Math.max(...sizes))} in the largest.`,
  ]
}
