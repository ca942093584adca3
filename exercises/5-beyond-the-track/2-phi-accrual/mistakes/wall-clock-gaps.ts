import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const wallClockGaps: Mistake = {
  slug: 'wall-clock-gaps',
  title: 'Silence is measured by the wall clock',
  cause:
    'The node times heartbeats with the wall clock. When that clock jumps forward, every peer appears to have gone silent.',
  fix: 'Measure elapsed time with performance.now(), which is monotonic. Reserve node.now() for the generation number.',
  ...detectRuleChange('a clock jump counts as elapsed time', { usesWallClock: true }),
}
