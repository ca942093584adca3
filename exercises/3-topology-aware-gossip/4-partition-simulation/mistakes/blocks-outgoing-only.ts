import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { heardFromBlocked, sentToBlocked, toldTo } from '../checks/blocked-messages.ts'
import { Blocks } from '../checks/blocks.ts'

export const blocksOutgoingOnly: Mistake = {
  slug: 'blocks-outgoing-only',
  title: 'Only what goes out is blocked',
  cause:
    'Sends to blocked peers are given up, but what they send is handled as ever. They were told nothing, and go on talking.',
  fix: 'Refuse what comes from a blocked peer as well: node.filter(({ src }) => …) sees it before any handler does.',
  supersedes: ['answers-let-through', 'counts-sends-only'],
  /** A node that gives up what it would send to blocked peers, and takes what comes from them all the same. */
  evidence(run) {
    const blocks = new Blocks(run)
    const leaks = sentToBlocked(run, blocks).filter(({ sent }) => !sent.isReply)
    const heard = heardFromBlocked(run, blocks).find(
      ({ sent, delivery, learn }) => !sent.isReply && learn.cause === delivery.id,
    )
    if (heard === undefined || leaks.length > 0) return undefined
    const { sent, delivery, learn, order } = heard
    return `${toldTo(order)} In the whole run no node sent a peer that it blocked anything of its own accord. But at ${formatTime(delivery.at)} ${formatType(sent.event.body.type)} from ${delivery.src} came to ${delivery.dest}, and ${delivery.dest} learned ${formatValue(learn.value)} from it.`
  },
}
