import { quantile } from '../../common/collections.ts'
import { formatShortTime } from '../../common/format.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { getFirstAppearance, type PropagatedValue } from '../propagation/propagation.ts'
import type { ReplicaComparison } from '../replicas/compare.ts'
import { type ComparedItem, isComplete } from '../replicas/model.ts'
import type { FrameCell } from './frame.ts'

/** The table shows times only if this is set. */
export const getLatencyLimit = ({ network }: ReplicaComparison) => network.trace.plan.expects?.latency

/** A round number of ms, of which nine cover the limit. */
export function getLatencyBucketMs(comparison: ReplicaComparison): number | undefined {
  const limit = getLatencyLimit(comparison)
  if (limit === undefined) return undefined
  const ms = Math.max(1, limit.maxMs / 9)
  const power = 10 ** Math.floor(Math.log10(ms))
  return power * ([1, 2, 5].find((factor) => factor * power >= ms) ?? 10)
}

/** The time from the write until the node first stored the value, if the task limits it. */
export function measureLatency(comparison: ReplicaComparison, item: ComparedItem, node: string): FrameCell {
  const bucketMs = getLatencyBucketMs(comparison)
  if (bucketMs === undefined) return {}
  const ms = measureSpread({ ...comparison, running: [node] }, item)
  const bucket = Math.max(1, Math.ceil(ms / bucketMs))
  return { text: formatShortTime(ms), character: bucket <= 9 ? String(bucket) : undefined }
}

/** The time from the write until the last running node stored the value. If one hasn't yet, it's the time so far. */
export function measureSpread(
  { running, at }: ReplicaComparison,
  { entries: [value] }: ComparedItem,
): number {
  return value ? measureValueSpread(value, running, at) : 0
}

function measureValueSpread(value: PropagatedValue, nodes: string[], at: number): number {
  const writtenAt = getFirstAppearance(value)
  let lastAt = writtenAt
  for (const node of nodes) lastAt = Math.max(lastAt, value.presence.get(node)?.[0]?.from ?? Infinity)
  return Math.min(lastAt, at) - writtenAt
}

/** A clause for the headline, if the task limits the median. It leaves out the values of a warm-up. */
export function describeMedian(comparison: ReplicaComparison): string {
  const { medianMs, from = 0 } = getLatencyLimit(comparison) ?? {}
  if (medianMs === undefined) return ''
  const spreads = comparison.items
    .filter((item) => isComplete(item) && (item.entries[0]?.written?.at ?? 0) >= from)
    .map((item) => measureSpread(comparison, item))
  const median = quantile(spreads, 0.5)
  if (median === undefined) return ''
  return `, median ${formatShortTime(median)} (limit ${formatShortTime(medianMs)})`
}

/** How many values usually spread at once. It holds for the whole run, so that the table's rows keep their pace. */
export const measureConcurrency = memoizePerRun(({ propagation: { values } }: NetworkView) => {
  const spreads = values.map((value) => measureValueSpread(value, [...value.presence.keys()], Infinity))
  const duration =
    (values.findLast(({ written }) => written)?.written?.at ?? 0) - (values[0]?.written?.at ?? 0)
  return values.length * Math.min(1, (quantile(spreads, 0.5) ?? 0) / Math.max(1, duration))
})
