import { formatOccurrences, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { retryLimits } from '../bounds.ts'
import { findRetryBurst } from '../checks/retry-rate.ts'

export const retryStorm: Mistake = {
  slug: 'retry-storm',
  title: 'Retry storm',
  cause:
    "Retries flood the partitioned link with messages that can't arrive. Either the interval is too short, or the node keeps starting new timers.",
  fix: 'Wait 500 ms to 1 s between retries. Use one timer per neighbor instead of one per value or failed attempt.',
  /** Counts only sends from timers. A send in response to a message isn't a retry. */
  evidence(run) {
    const limits = { ...retryLimits, withoutValue: Number.POSITIVE_INFINITY }
    const isTimer = (cause: number | undefined) => run.trace.events[cause ?? -1]?.kind === 'timer'
    const burst = findRetryBurst(run, workload, limits, ({ event }) => isTimer(event.cause))
    const [first, next] = burst?.messages ?? []
    if (burst === undefined || first === undefined || next === undefined) return undefined
    const { src, dest } = first.event
    return `${src}'s timers sent ${formatValue(burst.value)} across the partition to ${dest} ${formatOccurrences(burst.messages.length)} in one second: at ${formatTime(first.event.at)}, ${formatTime(next.event.at)} and so on.`
  },
}
