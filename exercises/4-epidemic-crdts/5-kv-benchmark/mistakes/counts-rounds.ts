import type { Mistake } from '#checks'
import { createDistinctSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const countsRounds: Mistake = {
  slug: 'counts-rounds',
  title: 'Rounds counted instead of messages',
  cause: 'total_gossip_msgs increases once per round or write, regardless of the number of recipients.',
  fix: 'Increment the counter inside the loop over the peers.',
  supersedes: ['constant-report'],
  evidence(run) {
    const countRounds = createDistinctSendCounter(run, ({ cause }) => String(cause))
    return detectMiscount(run, 'total_gossip_msgs', countRounds, 'counted messages sent together as one')
  },
}
