import type { Mistake } from '#checks'
import { createDistinctSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const countsRounds: Mistake = {
  slug: 'counts-rounds',
  title: 'Rounds counted instead of messages',
  cause:
    'The node counts rounds or writes in total_gossip_msgs, but it should count one message per recipient.',
  fix: 'Increment the counter inside the loop over the peers.',
  supersedes: ['constant-report'],
  evidence(run) {
    const countRounds = createDistinctSendCounter(run, ({ cause }) => String(cause))
    return detectMiscount(run, 'total_gossip_msgs', countRounds, 'counted messages sent together as one')
  },
}
