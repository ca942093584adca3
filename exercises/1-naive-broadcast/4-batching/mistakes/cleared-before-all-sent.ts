import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { type SentMessage, valueKey } from '#trace'
import { findBatches } from '../checks/batches.ts'
import { findBufferEntries } from '../checks/time-in-buffer.ts'

export const clearedBeforeAllSent: Mistake = {
  slug: 'cleared-before-all-sent',
  title: 'The buffer is cleared inside the send loop',
  cause:
    'The loop over the neighbors empties the buffer or marks its values as sent, so only the first neighbor gets them.',
  fix: 'Drain the buffer into an array first. Then send that array to every neighbor.',
  /**
   * No node sent a value to more than one neighbor. That can be correct in a tree, so this also requires an empty batch,
   * in the same flush, to a neighbor that never got the value.
   */
  *evidence(run) {
    const batches = findBatches(run)
    const recipients = new Map<string, string>()
    for (const { sent, values = [] } of batches) {
      const { src, dest } = sent.event
      for (const value of values) {
        const key = `${src} ${JSON.stringify(value)}`
        if ((recipients.get(key) ?? dest) !== dest) return
        recipients.set(key, dest)
      }
    }
    for (const { node, value, flush, isFromClient } of findBufferEntries(run)) {
      if (!isFromClient || flush === undefined) continue
      const empty = batches.find(
        ({ sent, values }) =>
          values?.length === 0 &&
          isLaterInSameHandler(flush, sent) &&
          !run.index.replicaState.get(valueKey(value))?.holders.has(sent.event.dest),
      )
      if (empty === undefined) continue
      const { dest } = empty.sent.event
      yield cite(
        [flush, empty.sent],
        `At ${formatTime(flush.event.at)}, ${node} sent ${formatValue(value)} to ${flush.event.dest} and then an empty batch to ${dest}, which never got the value.`,
      )
    }
  },
}

function isLaterInSameHandler({ event: first }: SentMessage, { event: next }: SentMessage): boolean {
  return next.src === first.src && next.cause === first.cause && next.at === first.at && next.id > first.id
}
