import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const ignoresGeneration: Mistake = {
  slug: 'ignores-generation',
  title: 'Generations are ignored',
  cause: "A restarted node's version counter resets to a lower value than its peers have stored, so the node looks dead.",
  fix: 'Compare generations first: a higher generation is newer, whatever its version.',
  evidence: (run) =>
    detectRuleChange(
      run,
      'only versions are compared',
      { isNewer: (entry, stored) => entry[1] > stored[1], resetsGaps: false },
      { isNewer: (entry, stored) => entry[1] > stored[1] },
    ),
}
