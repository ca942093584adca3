import type { Mistake } from '#checks'
import { clockPrecisionSeconds, detectLosingWrite, getLosingWrites } from '../checks/writes-win.ts'

export const incrementLostToRounding: Mistake = {
  slug: 'lost-epsilon',
  title: 'Timestamp increment lost to rounding',
  cause:
    'A write gets the same ts as the entry it should beat. Floating-point numbers near 1.8e9, the current Unix time, are 2.4e-7 apart, so adding 1e-9 or Number.EPSILON has no effect.',
  fix: 'Add a microsecond (1e-6) or a millisecond (1e-3).',
  supersedes: ['wall-clock-only', 'ignores-seen'],
  /** An equal timestamp that is ahead of the clock must have been derived from the stored one. */
  evidence: (run) =>
    detectLosingWrite(
      run,
      ({ write, winner }, clock) =>
        write.entry.ts === winner.entry.ts && winner.entry.ts > clock + clockPrecisionSeconds,
    ),
  /** A lost increment gives an equal timestamp, never a lower one. */
  isRefutedBy: (run) =>
    getLosingWrites(run).some(
      ({ write, winner, isWinnerStored }) => isWinnerStored && write.entry.ts < winner.entry.ts,
    ),
}
