import type { Mistake } from '#checks'
import { clockPrecisionSeconds, detectLosingWrite } from '../checks/writes-win.ts'

export const wallClockOnly: Mistake = {
  slug: 'wall-clock-only',
  title: 'Timestamps use only the wall clock',
  cause:
    'If the clock jumps back, or two writes arrive in the same millisecond, a later write loses to an earlier one on the same node.',
  fix: "Stamp each write with the current time. If that isn't later than the stored ts, use the stored ts plus a small increment.",
  /** An equal timestamp proves nothing, because it could also come from a lost increment. */
  evidence: (run, finding) =>
    detectLosingWrite(
      run,
      finding,
      ({ write, winner, isWinnerLocal }, clock) =>
        isWinnerLocal &&
        write.entry.ts < winner.entry.ts &&
        Math.abs(write.entry.ts - clock) < clockPrecisionSeconds,
    ),
}
