import type { Mistake } from '#checks'
import { Showing } from '../checks/shown-entries.ts'
import { beatenWrites } from '../checks/writes-win.ts'
import { sameSeconds, stamped } from '../checks/wrong-stamps.ts'

export const lostEpsilon: Mistake = {
  slug: 'lost-epsilon',
  title: 'What is added to ts is too little to count',
  cause:
    'A write gets the very ts that it should beat. Numbers of the size of today’s seconds, 1.8e9, are 2.4e-7 apart: to add 1e-9 or Number.EPSILON to one gives the same number.',
  fix: 'Add a microsecond, 1e-6, or a millisecond, 1e-3.',
  supersedes: ['wall-clock-only', 'ignores-seen'],
  /** A write got the very ts of what it had to beat, well ahead of the clock: something was meant to be added to it. */
  evidence(run) {
    return stamped(
      run,
      ({ write, by, isHeld }, clock) =>
        isHeld && write.entry.ts === by.entry.ts && by.entry.ts > clock + sameSeconds,
    )
  },
  /** Adding too little gives the same ts, never a smaller one. */
  isRefutedBy: (run) =>
    beatenWrites(new Showing(run)).some(({ write, by, isHeld }) => isHeld && write.entry.ts < by.entry.ts),
}
