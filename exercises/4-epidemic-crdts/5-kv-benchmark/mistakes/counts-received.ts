import type { Mistake } from '#checks'
import { isForward, isToOtherNode } from '#trace'
import { createSendCounter } from '../checks/cost-reports.ts'
import { detectMiscount } from '../checks/miscounts.ts'

export const countsReceived: Mistake = {
  slug: 'counts-received',
  title: 'Received messages are counted',
  cause:
    'The node increments total_gossip_msgs when it receives gossip instead of when it sends gossip. The count therefore misses messages that the network drops.',
  fix: 'Increment the counter when you call node.send or node.rpc, not when a message arrives.',
  ...detectMiscount('total_gossip_msgs', (run) => {
    const deliveries = run.index.serverMessages
      .filter((message) => isForward(message) && isToOtherNode(message))
      .flatMap((message) => message.deliveries)
    const countSent = createSendCounter(run, isForward)
    const countReceived = (node: string, eventId: number) =>
      deliveries.filter(({ dest, id }) => dest === node && id < eventId).length
    return {
      'messages it received': countReceived,
      'messages it sent or received': (node, id) => countSent(node, id) + countReceived(node, id),
    }
  }),
}
