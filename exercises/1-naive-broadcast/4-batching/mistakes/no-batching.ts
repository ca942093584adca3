import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { batchesOf } from '../checks/batches.ts'
import { staysOf } from '../checks/time-in-buffer.ts'

export const noBatching: Mistake = {
  slug: 'no-batching',
  title: 'Every value travels alone',
  cause:
    'Each value is wrapped in a batch of its own and sent as it comes. That is flooding value by value under another name, and saves nothing.',
  fix: 'Put the value into the buffer instead, and send only when max_batch values wait or max_delay_ms have passed.',
  /** Every batch carries one value and leaves as the value comes, though others come soon after. */
  evidence(run) {
    const batches = batchesOf(run)
    if (batches.length < 3 || batches.some(({ values }) => values?.length !== 1)) return undefined
    const passing = staysOf(run).filter(({ left }) => left !== undefined)
    if (passing.some(({ learned, left }) => left?.event.at !== learned.at)) return undefined
    for (const [index, stay] of passing.entries()) {
      const next = passing.slice(index + 1).find(({ node }) => node === stay.node)
      if (next === undefined || next.learned.at > stay.learned.at + stay.limits.maxDelayMs) continue
      return `${formatValue(stay.value)} left ${stay.node} the moment it came, at ${formatTime(stay.learned.at)}, and so did ${formatValue(next.value)} at ${formatTime(next.learned.at)}; each of the ${pluralize(batches.length, 'batch', 'batches')} in this run carried a single value.`
    }
    return undefined
  },
  isRefutedBy: (run) => batchesOf(run).some(({ values = [] }) => values.length > 1),
}
