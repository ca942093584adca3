import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findBatches } from '../checks/batches.ts'
import { findBufferEntries } from '../checks/time-in-buffer.ts'

export const noBatching: Mistake = {
  slug: 'no-batching',
  title: 'One value per batch',
  cause:
    'The node sends each value immediately, as a batch of one. This takes as many messages as plain flooding.',
  fix: 'Collect values in a buffer. Flush it when it holds max_batch values or when the oldest has waited max_delay_ms.',
  /** Requires two values that arrived close enough together to share a batch. */
  *evidence(run) {
    const batches = findBatches(run)
    if (batches.length < 3 || batches.some(({ values }) => values?.length !== 1)) return
    const flushed = findBufferEntries(run).filter(({ flush }) => flush !== undefined)
    if (flushed.some(({ learnEvent, flush }) => flush?.event.at !== learnEvent.at)) return
    for (const [index, entry] of flushed.entries()) {
      const next = flushed.slice(index + 1).find(({ node }) => node === entry.node)
      if (next === undefined || next.learnEvent.at > entry.learnEvent.at + entry.limits.maxDelayMs) continue
      if (entry.limits.maxBatch > 1)
        yield cite(
          [entry.flush, next.flush],
          `${entry.node} sent ${formatValue(entry.value)} on arrival at ${formatTime(entry.learnEvent.at)}, and ${formatValue(next.value)} on arrival at ${formatTime(next.learnEvent.at)}. All ${pluralize(batches.length, 'batch', 'batches')} carried a single value.`,
        )
    }
  },
  isRefutedBy: (run) => findBatches(run).some(({ values = [] }) => values.length > 1),
}
