import type { Mistake } from '#checks'
import { detectTieRule } from '../checks/merge-rules.ts'

export const smallerIdWins: Mistake = {
  slug: 'smaller-id-wins',
  title: 'Reversed tie-breaker',
  cause:
    'The node breaks timestamp ties in favor of the lower node ID instead of the higher one. The replicas converge, but on the wrong entry.',
  fix: 'On equal timestamps, accept the incoming entry if incoming.node > current.node.',
  evidence: (run) => detectTieRule(run, (incoming, current) => incoming.node < current.node),
}
