import type { Mistake } from '#checks'
import { explainedBy } from '../checks/phi.ts'

export const keepsAllGaps: Mistake = {
  slug: 'keeps-all-gaps',
  title: 'Old gaps are never forgotten',
  cause: 'The longer a node runs, the less its mean follows the network as it is now.',
  fix: 'Keep only the last 20 gaps.',
  evidence: (run) =>
    explainedBy(run, 'the mean is taken over all gaps', { mostGaps: Number.POSITIVE_INFINITY }),
}
