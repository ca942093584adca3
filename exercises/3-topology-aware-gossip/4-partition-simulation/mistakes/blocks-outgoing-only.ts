import { cite, formatTime, formatType, formatValue, type Mistake } from '#checks'
import { findBlockedArrivals, findLeakedValues } from '../checks/blocked-messages.ts'

export const blocksOutgoingOnly: Mistake = {
  slug: 'blocks-outgoing-only',
  title: 'Messages from blocked peers are handled',
  cause:
    'At least one handler runs for messages from blocked peers. Those peers are unaware of the block, so they keep sending.',
  fix: 'Reject incoming messages from blocked peers in node.filter(({ src }) => …), which runs before your handlers.',
  *evidence(run, finding) {
    if (finding?.reason !== 'accepted-blocked-message' && finding?.reason !== 'replied-to-blocked-peer')
      return
    const leaks = findLeakedValues(run)
    for (const { sent, delivery } of findBlockedArrivals(run)) {
      const learn = leaks.find((leak) => leak.learn.cause === delivery.id)?.learn
      // A node that rejects a request with an error did check the blocklist.
      const reply = sent.reply?.event.body.type === 'error' ? undefined : sent.reply
      if (sent.isReply || (learn ?? reply) === undefined) continue
      yield cite(
        [delivery, learn ?? reply],
        `${delivery.dest} received ${formatType(sent.event.body.type)} from blocked peer ${delivery.src} at ${formatTime(delivery.at)}, and ${learn ? `stored ${formatValue(learn.value)}` : 'replied to it'}.`,
      )
    }
  },
}
