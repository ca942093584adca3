import type { Mistake } from '#checks'
import { isForward, isToOtherNode } from '#trace'
import { createSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const countsReceived: Mistake = {
  slug: 'counts-received',
  title: 'Received messages are counted',
  cause:
    'The node increments total_gossip_msgs when it receives gossip instead of when it sends gossip. The count therefore misses messages that the network drops.',
  fix: 'Increment the counter when you call node.send or node.rpc, not when a message arrives.',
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
