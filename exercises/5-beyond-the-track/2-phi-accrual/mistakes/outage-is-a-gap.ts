import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const outageCountedAsGap: Mistake = {
  slug: 'outage-is-a-gap',
  title: 'The outage counts as a gap',
  cause:
    "The node records a peer's outage as one huge gap between heartbeats. That gap inflates the mean, so φ rises too slowly the next time the peer crashes.",
  fix: "When a peer's generation increases, clear its gap history. Record the arrival time without adding a gap.",
  ...detectRuleChange('gaps are kept across a restart', { resetsGaps: false }),
}
