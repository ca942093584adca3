import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const noSlidingWindow: Mistake = {
  slug: 'keeps-all-gaps',
  title: 'No sliding window',
  cause:
    'The node keeps every gap between heartbeats, so over time the mean stops reflecting current network conditions.',
  fix: 'Keep only the last 20 gaps between heartbeats.',
  evidence: (run) =>
    detectRuleChange(run, 'the mean is taken over all gaps', { maxGaps: Number.POSITIVE_INFINITY }),
}
