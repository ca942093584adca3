import type { Mistake } from '#checks'
import { isForward } from '#trace'
import { createSendCounter, getReports } from '../checks/cost-reports.ts'
import { detectMiscount } from '../checks/miscounts.ts'

export const uncountedMessageType: Mistake = {
  slug: 'leaves-out-a-kind',
  title: 'One message type is not counted',
  cause:
    'The node leaves one message type out of total_gossip_msgs. The total should include standalone acks and update requests, as well as messages that carry data.',
  fix: "Route every node.send and node.rpc call through one function that increments the counter. Don't count replies.",
  ...detectMiscount('total_gossip_msgs', (run) => {
    // Counting nothing at all is a different mistake.
    if (getReports(run).every(({ reported }) => reported.total_gossip_msgs === 0)) return {}
    const types = new Set(run.index.serverMessages.filter(isForward).map(({ event }) => event.body.type))
    const countOthers = (type: string) =>
      createSendCounter(run, (message) => isForward(message) && message.event.body.type !== type)
    return Object.fromEntries(
      [...types].map((type) => [`messages it sent, excluding "${type}"`, countOthers(type)]),
    )
  }),
}
