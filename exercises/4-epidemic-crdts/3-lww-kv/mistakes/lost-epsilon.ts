import type { Mistake } from '#checks'
import { clockPrecisionSeconds, detectLosingWrite, getLosingWrites } from '../checks/writes-win.ts'

export const incrementLostToRounding: Mistake = {
  slug: 'lost-epsilon',
  title: 'Timestamp increment is missing or lost to rounding',
  cause:
    'The node gives a new write the same timestamp as the entry that it should replace. Floating-point numbers near 1.8e9, the current Unix time, are 2.4e-7 apart, so adding 1e-9 or Number.EPSILON has no effect.',
  fix: 'Advance the timestamp by a larger step, such as a microsecond (1e-6).',
  /** An equal timestamp that is ahead of the clock must have been derived from the stored one. */
  evidence: (run, finding) =>
    detectLosingWrite(
      run,
      finding,
      ({ write, winner }, clock) =>
        write.entry.ts === winner.entry.ts && winner.entry.ts > clock + clockPrecisionSeconds,
    ),
  /** A lost increment gives an equal timestamp, never a lower one. */
  isRefutedBy: (run) =>
    getLosingWrites(run).some(
      ({ write, winner, isWinnerStored }) => isWinnerStored && write.entry.ts < winner.entry.ts,
    ),
}
