import type { Mistake } from '#checks'
import { sameSeconds, stamped } from '../checks/wrong-stamps.ts'

export const wallClockOnly: Mistake = {
  slug: 'wall-clock-only',
  title: 'ts is the clock and nothing else',
  cause:
    'A write is stamped with what the clock says. When the clock is set back, or two writes come within one of its milliseconds, a later write loses to an earlier one of the same node.',
  fix: 'Take the greater of the clock and of a little more than the ts that is held under the key.',
  supersedes: ['ignores-seen'],
  /** A write got what the clock said, and loses to an earlier one of the same node and key. */
  evidence(run) {
    return stamped(
      run,
      ({ isOwn, isHeld, write }, clock) => isOwn && isHeld && Math.abs(write.entry.ts - clock) < sameSeconds,
    )
  },
}
