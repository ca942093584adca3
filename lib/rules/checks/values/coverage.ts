import { quantile } from '../../../common/collections.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { broadcastWorkload, findWrites } from './set-workload.ts'

// How far and how fast values spread. These figures have meaning only if values are never removed or overwritten.

/**
 * Milliseconds for a value to spread from its first node to `fraction` of the live nodes, as the median or maximum
 * over all acknowledged values. Undefined if that value never spread that far.
 */
export function measureTimeToCoverage(
  run: Run,
  fraction: number,
  statistic: 'median' | 'worst',
  workload = broadcastWorkload,
): number | undefined {
  const { liveNodes } = run.index
  const targetCount = Math.ceil(fraction * liveNodes.size)
  const times = listAckedValues(run, workload).map(({ value }) => {
    const arrivals = [...run.replicas.learned(value).values()]
    const last = arrivals.filter(({ node }) => liveNodes.has(node))[targetCount - 1]
    return (last?.at ?? Number.POSITIVE_INFINITY) - (arrivals[0]?.at ?? 0)
  })
  const time = quantile(times, statistic === 'median' ? 0.5 : 1)
  return Number.isFinite(time) ? time : undefined
}

/** For each acknowledged value, lists the live nodes that lack it at the end. */
export function findMissingCopies(run: Run, workload = broadcastWorkload): string[][] {
  return listAckedValues(run, workload).map(({ value }) => run.replicas.nodesMissing(value))
}

export function countIncompleteValues(run: Run, workload = broadcastWorkload): number {
  return findMissingCopies(run, workload).filter((nodes) => nodes.length > 0).length
}

/** `at` is when the client got the ack. */
export function listAckedValues(run: Run, workload = broadcastWorkload): { value: Value; at: number }[] {
  return [...findWrites(run, workload)].flatMap(([value, operations]) => {
    const ack = operations.find(isAcknowledged)?.reply
    return ack === undefined ? [] : [{ value, at: ack.at }]
  })
}
