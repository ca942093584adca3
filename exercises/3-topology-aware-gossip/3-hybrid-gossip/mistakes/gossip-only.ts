import { cite, findFirstArrivals, formatType, formatValue, getSendTrigger, type Mistake } from '#checks'
import { findGossip, hasTreeMessages } from '../checks/message-kinds.ts'

export const gossipOnly: Mistake = {
  slug: 'gossip-only',
  title: 'Gossip without a tree',
  cause:
    "No value travels over a tree, so each one waits for a gossip round at every hop. Either the node doesn't forward new values, or its list of tree neighbors is empty.",
  fix: 'When a new value arrives, immediately send a "tree_broadcast" to every tree neighbor except the sender. Gossip is for repair, so wait until a value is 500 ms old before gossiping it.',
  *evidence(run) {
    if (hasTreeMessages(run) || findGossip(run).some((sent) => getSendTrigger(run, sent).kind === 'client'))
      return
    for (const { value, from, node, delivery, type } of findFirstArrivals(run).values())
      if (from !== undefined)
        yield cite(
          [delivery],
          `${node} received ${formatValue(value)} from ${from} in ${formatType(type)}. No node sent a "tree_broadcast", or forwarded a value while handling a client's broadcast.`,
        )
  },
  isRefutedBy: hasTreeMessages,
}
