import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const ignoresGeneration: Mistake = {
  slug: 'ignores-generation',
  title: 'Generations are ignored',
  cause:
    "The node compares versions but ignores generations. A peer's version resets when it restarts, so its new heartbeats look stale and it appears to be dead.",
  fix: 'Compare generations first: the entry with the higher generation is newer, regardless of version.',
  ...detectRuleChange(
    'only versions are compared',
    { isNewer: (entry, stored) => entry[1] > stored[1], resetsGaps: false },
    { isNewer: (entry, stored) => entry[1] > stored[1] },
  ),
}
