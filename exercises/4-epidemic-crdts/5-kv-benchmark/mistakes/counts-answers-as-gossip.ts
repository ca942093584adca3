import type { Mistake } from '#checks'
import { createSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const countsRepliesAsGossip: Mistake = {
  slug: 'counts-answers-as-gossip',
  title: 'Replies counted as gossip',
  cause:
    'total_gossip_msgs includes replies to other nodes, whether returned from a handler or sent with node.reply.',
  fix: "Count only calls to node.send and node.rpc. Messages with an in_reply_to don't count.",
  supersedes: ['counts-received'],
  evidence(run) {
    const countAll = createSendCounter(run, () => true)
    return detectMiscount(run, 'total_gossip_msgs', countAll, 'included replies')
  },
}
