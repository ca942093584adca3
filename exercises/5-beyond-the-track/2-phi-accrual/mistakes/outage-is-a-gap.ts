import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const outageCountedAsGap: Mistake = {
  slug: 'outage-is-a-gap',
  title: 'The outage counts as a gap',
  cause: 'One huge gap between heartbeats inflates the mean, so φ rises too slowly for a node that recently crashed.',
  fix: 'On a new generation, clear the gaps and record only the arrival time.',
  evidence: (run) => detectRuleChange(run, 'gaps are kept across a restart', { resetsGaps: false }),
}
