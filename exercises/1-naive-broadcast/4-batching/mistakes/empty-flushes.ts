import { cite, formatNumber, formatTime, type Mistake, pluralize } from '#checks'
import { findBatches } from '../checks/batches.ts'

export const emptyFlushes: Mistake = {
  slug: 'empty-flushes',
  title: 'Empty batches',
  cause:
    "The node sends a batch even when it's empty. This happens if the timer fires with nothing buffered, or if every buffered value came from the batch's recipient.",
  fix: "Check each neighbor's batch after filtering, and skip it if it's empty.",
  needsExactTiming: true,
  *evidence(run) {
    const batches = findBatches(run)
    const nonemptyFlushes = new Set(
      batches
        .filter(({ values }) => values?.length !== 0)
        .map(({ sent: { event } }) => `${event.src} ${event.at}`),
    )
    const empty = batches.filter(({ values }) => values?.length === 0)
    for (const { sent } of empty) {
      const { src, dest, at } = sent.event
      // An empty batch sent along with a nonempty one suggests `cleared-before-all-sent` instead.
      if (!nonemptyFlushes.has(`${src} ${at}`))
        yield cite(
          [sent],
          `${src} sent ${dest} an empty batch at ${formatTime(at)}. ${formatNumber(empty.length)} of the run's ${pluralize(batches.length, 'batch', 'batches')} were empty.`,
        )
    }
  },
}
