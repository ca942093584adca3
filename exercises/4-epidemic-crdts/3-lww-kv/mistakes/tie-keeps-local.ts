import type { Mistake } from '#checks'
import { detectTieRule } from '../checks/merge-rules.ts'

export const tieKeepsLocal: Mistake = {
  slug: 'tie-keeps-local',
  title: 'No tie-breaker: the stored entry stays',
  cause:
    'The node tests incoming.ts > current.ts with no tie-breaker. Replicas that receive tied entries in different orders diverge permanently.',
  fix: 'On equal timestamps, let the higher node ID win.',
  evidence: (run) => detectTieRule(run, () => false),
}
