import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findLeakedValues } from '../checks/blocked-messages.ts'

export const repliesBypassBlocklist: Mistake = {
  slug: 'answers-let-through',
  title: 'RPC replies bypass the blocklist',
  cause:
    "The handlers check the blocklist, but the code that awaits node.rpc doesn't. If a peer is blocked while its reply is in flight, the node still accepts that reply.",
  fix: 'Check the blocklist when a reply arrives. You can do this in node.filter, which sees replies as well as requests.',
  *evidence(run, finding) {
    const leaks = findLeakedValues(run)
    if (finding?.reason !== 'accepted-blocked-message' || leaks.some(({ sent }) => !sent.isReply)) return
    for (const { sent, delivery, learn } of leaks)
      yield cite(
        [delivery, learn],
        `${delivery.dest} learned ${formatValue(learn.value)} from blocked peer ${delivery.src}'s "${sent.event.body.type}" reply at ${formatTime(delivery.at)}. Only replies leaked values in this run.`,
      )
  },
}
