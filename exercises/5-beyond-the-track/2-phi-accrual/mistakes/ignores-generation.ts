import type { Mistake } from '#checks'
import { explainedBy } from '../checks/phi.ts'

export const ignoresGeneration: Mistake = {
  slug: 'ignores-generation',
  title: 'A restarted node is not heard',
  cause:
    "A node that comes back counts its versions from the start. They're lower than the one held, so it looks dead while it's sending.",
  fix: 'Compare generations first: a higher one is news, whatever its version.',
  evidence: (run) =>
    explainedBy(
      run,
      'only a higher version counts as news',
      { isNews: (entry, held) => entry[1] > held[1], resetsGaps: false },
      { isNews: (entry, held) => entry[1] > held[1] },
    ),
}
