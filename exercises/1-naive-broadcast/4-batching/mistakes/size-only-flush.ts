import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { containsValue } from '#trace'
import { indexLimits } from '../checks/batch-limits.ts'
import { type Batch, findBatches } from '../checks/batches.ts'
import { type BufferEntry, findBufferEntries } from '../checks/time-in-buffer.ts'

export const sizeOnlyFlush: Mistake = {
  slug: 'size-only-flush',
  title: 'No flush timer',
  cause:
    'The buffer is flushed only when a new value fills it. If no more values arrive, the remaining ones wait forever.',
  fix: 'When a value enters an empty buffer, start a timer that flushes after max_delay_ms.',
  /** Every batch was full, none was sent by a timer, and a leftover value was never sent in any message. */
  *evidence(run) {
    const limitsAt = indexLimits(run)
    const batches = findBatches(run)
    const areAllFull = batches.every(
      ({ sent: { event }, values = [] }) => values.length === limitsAt(event.src, event.id).maxBatch,
    )
    const usesTimer = batches.some(({ sent }) => run.trace.events[sent.event.cause ?? -1]?.kind === 'timer')
    if (batches.length === 0 || !areAllFull || usesTimer) return
    const { at: endAt } = run.trace.end
    const entries = findBufferEntries(run)
    const stuck = entries.filter(
      ({ node, value, isFromClient, flush, learnEvent, limits }) =>
        isFromClient &&
        flush === undefined &&
        endAt > learnEvent.at + 10 * limits.maxDelayMs &&
        !run.index.serverMessages.some(({ event }) => event.src === node && containsValue(event.body, value)),
    )
    // If the first batches were on time, the program may have a timer that stopped later.
    if (!batches.some((batch) => isFirstAndLate(batches, entries, batch))) return
    for (const { node, value, learnEvent } of stuck)
      yield cite(
        [learnEvent],
        `${node} stored ${formatValue(value)} at ${formatTime(learnEvent.at)} and hadn't sent it by ${formatTime(endAt)}. Every batch was full and none came from a timer, which left ${pluralize(stuck.length, 'value')} unsent.`,
      )
  },
}

/** Whether this is the node's first batch, and its first client value waited more than twice `max_delay_ms`. */
function isFirstAndLate(batches: Batch[], entries: BufferEntry[], { sent }: Batch): boolean {
  const { src, at } = sent.event
  if (batches.some(({ sent: { event } }) => event.src === src && event.at < at)) return false
  const first = entries.find(({ node, isFromClient }) => node === src && isFromClient)
  return first !== undefined && at > first.learnEvent.at + 2 * first.limits.maxDelayMs
}
