import { formatTime, formatValue, type Mistake, type Run } from '#checks'
import { type Batch, batchesOf } from '../checks/batches.ts'
import { staysOf } from '../checks/time-in-buffer.ts'

export const timerKept: Mistake = {
  slug: 'timer-kept',
  title: 'The timer is started once and never again',
  cause:
    'After the first batch no timer is started any more. Most often the variable still holds the old timer, which has fired or been cancelled, so that it seems to be running for ever. What comes later waits until it fills a batch.',
  fix: 'Forget the timer whenever it fires or you cancel it (timer = undefined), and start one when a value enters an empty buffer.',
  /**
   * Timers sent batches, but none over a link that had been used before; and after its first batch clients' values waited
   * in vain, far longer than the delay.
   */
  evidence(run) {
    const firsts = new Map<string, Batch>()
    for (const batch of batchesOf(run)) {
      const { src, dest, at } = batch.sent.event
      const first = firsts.get(`${src} ${dest}`)
      if (first === undefined) firsts.set(`${src} ${dest}`, batch)
      else if (byTimer(run, batch) && at > first.sent.event.at) return undefined
    }
    const flushed = new Map<string, number>()
    for (const batch of firsts.values()) {
      const { src, at } = batch.sent.event
      if (byTimer(run, batch)) flushed.set(src, Math.max(at, flushed.get(src) ?? at))
    }
    const { at: endAt } = run.trace.end
    const stuck = staysOf(run).filter(({ node, learned, left, isOwn, limits }) => {
      const from = flushed.get(node)
      const waited = (left?.event.at ?? endAt) - learned.at
      return isOwn && from !== undefined && learned.at > from && waited > 2 * limits.maxDelayMs
    })
    const [first] = stuck
    if (first === undefined || stuck.length < enough) return undefined
    const { node, value, learned, left } = first
    const end =
      left === undefined
        ? `was still there at the end, ${formatTime(endAt)}`
        : `left at ${formatTime(left.event.at)}`
    return `A timer of ${node} sent what waited at ${formatTime(flushed.get(node) ?? 0)}. ${formatValue(value)} came after that, at ${formatTime(learned.at)}, and ${end}: no timer sent anything from ${node} to the same neighbour again.`
  },
}

/** So many values must have waited in vain: one alone can have been lost in other ways. */
const enough = 3

function byTimer(run: Run, { sent }: Batch): boolean {
  return run.trace.events[sent.event.cause ?? -1]?.kind === 'timer'
}
