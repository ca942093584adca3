import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findBatches } from '../checks/batches.ts'
import { findBufferEntries } from '../checks/time-in-buffer.ts'

export const noBatching: Mistake = {
  slug: 'no-batching',
  title: 'One value per batch',
  cause: "Each value is sent immediately in its own batch. That's still flooding, so it saves no messages.",
  fix: 'Buffer values, and flush when there are max_batch of them or max_delay_ms has passed.',
  /** Requires two values that arrived close enough together to share a batch. */
  evidence(run) {
    const batches = findBatches(run)
    if (batches.length < 3 || batches.some(({ values }) => values?.length !== 1)) return undefined
    const flushed = findBufferEntries(run).filter(({ flush }) => flush !== undefined)
    if (flushed.some(({ learnEvent, flush }) => flush?.event.at !== learnEvent.at)) return undefined
    for (const [index, entry] of flushed.entries()) {
      const next = flushed.slice(index + 1).find(({ node }) => node === entry.node)
      if (next === undefined || next.learnEvent.at > entry.learnEvent.at + entry.limits.maxDelayMs) continue
      return `${entry.node} sent ${formatValue(entry.value)} on arrival at ${formatTime(entry.learnEvent.at)}, and ${formatValue(next.value)} on arrival at ${formatTime(next.learnEvent.at)}. All ${pluralize(batches.length, 'batch', 'batches')} carried a single value.`
    }
    return undefined
  },
  isRefutedBy: (run) => findBatches(run).some(({ values = [] }) => values.length > 1),
}
