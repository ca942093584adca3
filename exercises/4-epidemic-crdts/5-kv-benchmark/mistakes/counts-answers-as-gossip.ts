import type { Mistake } from '#checks'
import { createSendCounter } from '../checks/cost-reports.ts'
import { detectMiscount } from '../checks/miscounts.ts'

export const countsRepliesAsGossip: Mistake = {
  slug: 'counts-answers-as-gossip',
  title: 'Replies counted as gossip',
  cause:
    'The node wrongly counts its replies to other nodes in total_gossip_msgs. Both handler return values and node.reply calls are replies.',
  fix: "Count only calls to node.send and node.rpc. Messages with an in_reply_to don't count.",
  ...detectMiscount('total_gossip_msgs', (run) => ({
    'messages it sent, including replies': createSendCounter(run, () => true),
  })),
}
