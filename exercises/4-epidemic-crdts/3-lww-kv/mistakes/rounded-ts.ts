import { cite, formatKeyValue, formatTime, type Mistake } from '#checks'
import { findTimestampMismatches } from '../checks/updates.ts'

export const roundedTs: Mistake = {
  slug: 'rounded-ts',
  title: 'Rounded timestamp',
  cause:
    'The node rounds ts to milliseconds or seconds when it stores, gossips or returns an entry. Two entries can then appear tied, or in the wrong order.',
  fix: 'Pass timestamps along without rounding them. Ordering writes requires full precision.',
  *evidence(run) {
    const mismatches = findTimestampMismatches(run)
    if (!mismatches.every(({ ts, update }) => isRounded(ts, update.entry.ts))) return
    for (const { read, update, ts } of mismatches)
      yield cite(
        [read],
        `${formatKeyValue(update)} has ts ${update.entry.ts}, but a read at ${formatTime(read.invokedAt)} returned ts ${ts}.`,
      )
  },
}

/** Whether `ts` is `exact` rounded up or down to whole seconds or milliseconds. */
function isRounded(ts: number, exact: number): boolean {
  return [1, 1000].some(
    (scale) => ts === Math.floor(exact * scale) / scale || ts === Math.ceil(exact * scale) / scale,
  )
}
