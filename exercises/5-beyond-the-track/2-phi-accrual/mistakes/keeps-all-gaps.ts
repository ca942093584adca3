import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const noSlidingWindow: Mistake = {
  slug: 'keeps-all-gaps',
  title: 'No sliding window',
  cause: 'The node keeps far more than 20 gaps, so the mean is slow to reflect current network conditions.',
  fix: 'Keep only the last 20 gaps between heartbeats.',
  ...detectRuleChange('the mean is taken over all gaps', { maxGaps: Number.POSITIVE_INFINITY }),
}
