import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { describeCommand, findBlockedSends, findLeakedValues } from '../checks/blocked-messages.ts'

export const blocksOutgoingOnly: Mistake = {
  slug: 'blocks-outgoing-only',
  title: 'Only outgoing messages are blocked',
  cause:
    'The node stops sending to blocked peers but still handles their messages. Those peers are unaware of the block, so they keep sending.',
  fix: 'Reject incoming messages from blocked peers in node.filter(({ src }) => …), which runs before your handlers.',
  supersedes: ['answers-let-through', 'counts-sends-only'],
  evidence(run) {
    const leaks = findBlockedSends(run).filter(({ sent }) => !sent.isReply)
    const accepted = findLeakedValues(run).find(
      ({ sent, delivery, learn }) => !sent.isReply && learn.cause === delivery.id,
    )
    if (accepted === undefined || leaks.length > 0) return undefined
    const { sent, delivery, learn, command } = accepted
    return `${describeCommand(command)} No node initiated a message to a blocked peer, but at ${formatTime(delivery.at)}, ${delivery.dest} learned ${formatValue(learn.value)} from ${formatType(sent.event.body.type)} sent by ${delivery.src}.`
  },
}
