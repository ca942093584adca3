import type { Mistake } from '#checks'
import { detectMissingTimer } from '#mistakes'
import { defaults } from '../bounds.ts'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'Nothing happens by itself',
  cause:
    'Values are passed on when a message comes in, and only then. Whoever was away or unlucky at that moment is never told again.',
  fix: 'Set a timer when the program starts: node.every(200, round) makes a round of its own accord, again and again. Keep what it returns: "configure" has to cancel this timer and set another.',
  evidence: (run) => detectMissingTimer(run, defaults),
}
