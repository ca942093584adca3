import type { Mistake } from '#checks'
import { isForward, isToOtherNode } from '#trace'
import { createSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const countsReceived: Mistake = {
  slug: 'counts-received',
  title: 'Received messages are counted',
  cause:
    'The gossip handler increments total_gossip_msgs. The metric is the cost of sending, and on a lossy network fewer messages arrive than were sent.',
  fix: 'Count at the calls to node.send and node.rpc, not in the handler.',
  evidence(run) {
    const deliveries = run.index.serverMessages
      .filter((message) => isForward(message) && isToOtherNode(message))
      .flatMap((message) => message.deliveries)
    const countSent = createSendCounter(run, isForward)
    const countReceived = (node: string, eventId: number) =>
      deliveries.filter(({ dest, id }) => dest === node && id < eventId).length
    const countBoth = (node: string, eventId: number) =>
      countSent(node, eventId) + countReceived(node, eventId)
    return (
      detectMiscount(run, 'total_gossip_msgs', countReceived, 'counted received messages only') ??
      detectMiscount(run, 'total_gossip_msgs', countBoth, 'counted both sent and received messages')
    )
  },
}
