import type { Mistake } from '#checks'
import { detectMissingTimer } from '#mistakes'
import { defaults } from '../bounds.ts'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'No gossip timer',
  cause:
    'The node forwards values as they arrive but has no periodic gossip. A peer that misses the forwarded message never gets the value.',
  fix: 'When the node starts, call node.every(200, round). Keep the returned timer so that "configure" can cancel and replace it.',
  evidence: (run) => detectMissingTimer(run, defaults),
}
