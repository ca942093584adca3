import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const wallClockGaps: Mistake = {
  slug: 'wall-clock-gaps',
  title: 'Silence is measured by the wall clock',
  cause: 'When the wall clock jumps forward, the skipped time counts as silence from every peer.',
  fix: 'Measure elapsed time with performance.now(), which is monotonic. Use node.now() only for the generation.',
  evidence: (run) => detectRuleChange(run, 'a clock jump counts as elapsed time', { usesWallClock: true }),
}
