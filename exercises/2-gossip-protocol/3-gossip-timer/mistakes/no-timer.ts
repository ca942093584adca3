import type { Mistake } from '#checks'
import { detectMissingTimer, hasTimerSends } from '#mistakes'
import { defaults } from '../bounds.ts'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'No gossip timer',
  reasons: ['late-round', 'missing-round'],
  cause:
    'The node has no periodic gossip: its timer is never started, or the callback sends nothing. A peer that misses a message never gets the value.',
  fix: 'When the node starts, call node.every(200, round). Keep the returned timer so that "configure" can cancel and replace it.',
  evidence: (run) => detectMissingTimer(run, defaults),
  isRefutedBy: hasTimerSends,
}
