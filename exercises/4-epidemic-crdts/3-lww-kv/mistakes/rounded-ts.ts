import { formatKeyValue, formatTime, type Mistake } from '#checks'
import { findTimestampMismatches } from '../checks/updates.ts'

export const roundedTs: Mistake = {
  slug: 'rounded-ts',
  title: 'Rounded timestamp in replies',
  cause:
    'The node rounds ts to milliseconds or seconds in its replies, so the reported timestamp differs from the stored one. Two entries can then appear tied, or in the wrong order.',
  fix: 'Return the stored timestamp without rounding it. Ordering writes requires full precision.',
  supersedes: ['lost-epsilon', 'wall-clock-only', 'ignores-seen'],
  evidence(run) {
    const mismatches = findTimestampMismatches(run)
    const [first] = mismatches
    if (first === undefined || !mismatches.every(({ ts, update }) => isRounded(ts, update.entry.ts)))
      return undefined
    const { read, update, ts } = first
    return `${formatKeyValue(update)} has ts ${update.entry.ts}, but a read at ${formatTime(read.invokedAt)} returned ts ${ts}.`
  },
}

/** Whether `ts` is `exact` rounded up or down to whole seconds or milliseconds. */
function isRounded(ts: number, exact: number): boolean {
  return [1, 1000].some(
    (scale) => ts === Math.floor(exact * scale) / scale || ts === Math.ceil(exact * scale) / scale,
  )
}
