import type { Mistake } from '#checks'
import { detectMissingTimer } from '#mistakes'
import { defaults } from '../bounds.ts'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'No gossip timer',
  cause:
    'Values are forwarded only when a message arrives. A node that misses the forwarded message never gets the value.',
  fix: 'Start a timer at startup with node.every(200, round). Keep the returned timer so that "configure" can cancel and replace it.',
  evidence: (run) => detectMissingTimer(run, defaults),
}
