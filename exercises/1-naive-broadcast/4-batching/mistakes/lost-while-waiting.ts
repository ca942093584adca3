import { cite, formatTime, formatValue, type Mistake, pluralize, type Run } from '#checks'
import { findBatches } from '../checks/batches.ts'
import { type BufferEntry, findBufferEntries } from '../checks/time-in-buffer.ts'

export const lostDuringAwait: Mistake = {
  slug: 'lost-while-waiting',
  title: 'Values that arrive during an await are lost',
  cause:
    'Values that arrive while the node waits for acks are never sent. Either they are never buffered, or the buffer is cleared after the await.',
  fix: 'Drain the buffer before the first await, with buffer.splice(0, maxBatch). While you wait for acks, keep buffering new values and sending new batches.',
  /** Every unsent value arrived while a batch awaited its ack, and the node went on to send later values. */
  *evidence(run) {
    const waits = findAckWaits(run)
    if (waits.length === 0) return
    const entries = findBufferEntries(run).filter(({ isFromClient }) => isFromClient)
    const lost: { entry: BufferEntry; wait: AckWait }[] = []
    for (const entry of entries.filter(({ flush }) => flush === undefined)) {
      const { node, learnEvent } = entry
      const wait = waits.find(
        ({ node: sender, from, to }) => sender === node && from <= learnEvent.at && learnEvent.at <= to,
      )
      const hasLaterFlush = entries.some(
        (other) => other.node === node && other.flush && other.learnEvent.at > learnEvent.at,
      )
      if (wait === undefined) return
      if (hasLaterFlush) lost.push({ entry, wait })
    }
    if (lost.length < minLostValues) return
    for (const {
      entry: { node, value, learnEvent },
      wait,
    } of lost)
      yield cite(
        [learnEvent],
        `${node} never sent ${formatValue(value)}, which arrived at ${formatTime(learnEvent.at)} while a batch was unacknowledged (${formatTime(wait.from)} to ${formatTime(wait.to)}). ${pluralize(lost.length, 'value')} were lost this way; values that arrived at other times were sent.`,
      )
  },
}

type AckWait = { node: string; from: number; to: number }

/** One or two lost values could have arrived during a wait by coincidence. */
const minLostValues = 3

function findAckWaits(run: Run): AckWait[] {
  return findBatches(run).flatMap(({ sent: { event, reply } }) => {
    const [arrival] = reply?.deliveries ?? []
    return arrival === undefined ? [] : [{ node: event.src, from: event.at, to: arrival.at }]
  })
}
