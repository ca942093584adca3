import type { Mistake } from '#checks'
import { detectTieRule } from '../checks/merge-rules.ts'

export const tieTakesRemote: Mistake = {
  slug: 'tie-takes-remote',
  title: 'No tie-breaker: the incoming entry wins',
  cause:
    'The node tests incoming.ts >= current.ts with no tie-breaker. Replicas that receive tied entries in different orders diverge, then keep swapping entries.',
  fix: 'On equal timestamps, let the higher node ID win.',
  evidence: (run) => detectTieRule(run, () => true),
}
