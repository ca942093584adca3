import type { Mistake } from '#checks'
import { createDistinctSendCounter, detectMiscount } from '../checks/miscounts.ts'

export const countsRounds: Mistake = {
  slug: 'counts-rounds',
  title: 'Rounds counted instead of messages',
  cause:
    'The node counts rounds or writes in total_gossip_msgs, but it should count one message per recipient.',
  fix: 'Increment the counter inside the loop over the peers.',
  ...detectMiscount('total_gossip_msgs', (run) => ({
    'times it sent one or more messages': createDistinctSendCounter(run, ({ cause }) => String(cause)),
  })),
}
