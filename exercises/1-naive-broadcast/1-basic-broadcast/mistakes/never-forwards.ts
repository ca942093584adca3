import { nobodyForwards, somebodySends } from '../../../../lib/check/mistakes/nobody-forwards.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { broadcastWorkload as workload } from '../../../../lib/scenario/broadcast.ts'

export const neverForwards: Mistake = {
  slug: 'never-forwards',
  title: 'Values stay where they were broadcast',
  cause: 'The node stores and acknowledges a value but tells no other node about it.',
  fix: 'When a value is new, send it to each of the neighbours that "topology" named for this node.',
  evidence: (run) => nobodyForwards(run, workload),
  isRefutedBy: somebodySends,
}
