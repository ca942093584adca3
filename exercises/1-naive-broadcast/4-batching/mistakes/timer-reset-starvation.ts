import { cite, formatOccurrences, formatTime, formatValue, type Mistake } from '#checks'
import { slackMs } from '../checks/batch-limits.ts'
import { type BufferEntry, findBufferEntries } from '../checks/time-in-buffer.ts'

export const timerResetStarvation: Mistake = {
  slug: 'timer-reset-starvation',
  title: 'Every value resets the flush timer',
  cause:
    'Each new value cancels and restarts the timer. Under steady traffic, the timer never fires, so the oldest value waits far longer than max_delay_ms.',
  fix: "Start the timer only if it isn't already running. The delay applies to the oldest buffered value.",
  /**
   * Every late flush came exactly `max_delay_ms` after the latest arrival. One value must have waited through several
   * arrivals, to rule out a timer that is just too long or that started late.
   */
  *evidence(run) {
    const entries = findBufferEntries(run)
    const late = entries.filter(
      ({ learnEvent, flush, limits }) =>
        flush !== undefined &&
        flush.event.at > learnEvent.at + limits.maxDelayMs + slackMs &&
        run.trace.events[flush.event.cause ?? -1]?.kind === 'timer',
    )
    const restarts = late.map((entry) => findLastRestart(entries, entry))
    if (restarts.includes(undefined)) return
    for (const restart of restarts) {
      if (restart === undefined || restart.arrivals < 2) continue
      const { entry, flushedAt, restartAt, arrivals } = restart
      const { node, value, learnEvent, flush, limits } = entry
      yield cite(
        [learnEvent, flush],
        `${node} buffered ${formatValue(value)} from ${formatTime(learnEvent.at)} to ${formatTime(flushedAt)}. New values arrived ${formatOccurrences(arrivals)} meanwhile, and it flushed ${limits.maxDelayMs} ms after the last one, which arrived at ${formatTime(restartAt)}.`,
      )
    }
  },
}

/** Simulated times are rounded to the microsecond. */
const toleranceMs = 0.002

type Restart = { entry: BufferEntry; flushedAt: number; restartAt: number; arrivals: number }

/** Finds the arrival that last restarted the timer, if restarts explain when the value was flushed. */
function findLastRestart(entries: BufferEntry[], entry: BufferEntry): Restart | undefined {
  const { node, learnEvent, flush, limits } = entry
  const flushedAt = flush?.event.at ?? learnEvent.at
  const times = entries
    .filter(
      (other) =>
        other.node === node && other.learnEvent.at > learnEvent.at && other.learnEvent.at < flushedAt,
    )
    .map((other) => other.learnEvent.at)
  const arrivalTimes = [...new Set(times)]
  const areGapsWithinDelay = arrivalTimes.every(
    (at, index) => at - (arrivalTimes[index - 1] ?? learnEvent.at) <= limits.maxDelayMs,
  )
  const restartAt = arrivalTimes.at(-1)
  if (restartAt === undefined || !areGapsWithinDelay) return undefined
  if (Math.abs(flushedAt - restartAt - limits.maxDelayMs) >= toleranceMs) return undefined
  return { entry, flushedAt, restartAt, arrivals: arrivalTimes.length }
}
