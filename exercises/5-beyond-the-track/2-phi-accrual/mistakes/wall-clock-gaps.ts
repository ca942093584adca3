import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const wallClockGaps: Mistake = {
  slug: 'wall-clock-gaps',
  title: 'Silence is measured by the wall clock',
  cause: 'When the clock jumps, every peer seems to have been silent for that long.',
  fix: 'Measure elapsed time with performance.now(), which is monotonic. Use node.now() only for the generation.',
  evidence: (run) => detectRuleChange(run, 'a clock jump counts as elapsed time', { usesWallClock: true }),
}
