import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const noSlidingWindow: Mistake = {
  slug: 'keeps-all-gaps',
  title: 'No sliding window',
  cause: 'The longer a node runs, the less its mean gap reflects current network conditions.',
  fix: 'Keep only the last 20 gaps.',
  evidence: (run) =>
    detectRuleChange(run, 'the mean is taken over all gaps', { maxGaps: Number.POSITIVE_INFINITY }),
}
