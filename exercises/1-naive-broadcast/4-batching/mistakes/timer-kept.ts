import { cite, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { type Batch, findBatches } from '../checks/batches.ts'
import { findBufferEntries } from '../checks/time-in-buffer.ts'

export const flushTimerNotRestarted: Mistake = {
  slug: 'timer-kept',
  title: 'The flush timer is never restarted',
  cause:
    'No timer starts after the first batch, so later values wait until the buffer fills. Usually a variable still holds the old timer, so the node assumes that a timer is running.',
  fix: 'Set timer = undefined when the timer fires or is canceled. Start a new timer when a value enters an empty buffer.',
  /** Timers sent only the first batch on each link, and later values waited more than twice `max_delay_ms`. */
  *evidence(run) {
    const firstByLink = new Map<string, Batch>()
    for (const batch of findBatches(run)) {
      const { src, dest, at } = batch.sent.event
      const first = firstByLink.get(`${src} ${dest}`)
      if (first === undefined) firstByLink.set(`${src} ${dest}`, batch)
      else if (isSentByTimer(run, batch) && at > first.sent.event.at) return
    }
    const timerFlushTimes = new Map<string, number>()
    for (const batch of firstByLink.values()) {
      const { src, at } = batch.sent.event
      if (isSentByTimer(run, batch)) timerFlushTimes.set(src, Math.max(at, timerFlushTimes.get(src) ?? at))
    }
    const { at: endAt } = run.trace.end
    const stuck = findBufferEntries(run).filter(({ node, learnEvent, flush, isFromClient, limits }) => {
      const flushedAt = timerFlushTimes.get(node)
      const waitMs = (flush?.event.at ?? endAt) - learnEvent.at
      return (
        isFromClient && flushedAt !== undefined && learnEvent.at > flushedAt && waitMs > 2 * limits.maxDelayMs
      )
    })
    if (stuck.length < minStuckValues) return
    for (const { node, value, learnEvent, flush } of stuck) {
      const outcome = flush === undefined ? 'was never sent' : `waited until ${formatTime(flush.event.at)}`
      yield cite(
        [learnEvent, flush],
        `${node}'s timer flushed at ${formatTime(timerFlushTimes.get(node) ?? 0)} and never again. ${formatValue(value)} arrived at ${formatTime(learnEvent.at)} and ${outcome}.`,
      )
    }
  },
}

/** A single stuck value could have another cause. */
const minStuckValues = 3

function isSentByTimer(run: Run, { sent }: Batch): boolean {
  return run.trace.events[sent.event.cause ?? -1]?.kind === 'timer'
}
