import type { Mistake } from '#checks'
import { explainedBy } from '../checks/phi.ts'

export const outageIsAGap: Mistake = {
  slug: 'outage-is-a-gap',
  title: 'The outage counts as a gap',
  cause: 'One huge gap raises the mean, so φ climbs too slowly for the very node that has just crashed.',
  fix: 'When the generation is new, empty the gaps and only note the time.',
  evidence: (run) => explainedBy(run, 'the gaps go on across a restart', { resetsGaps: false }),
}
