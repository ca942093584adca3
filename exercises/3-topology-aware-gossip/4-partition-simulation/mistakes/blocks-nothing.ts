import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { statusesOf, statusTellsBlocks } from '../checks/block-status.ts'
import { heardFromBlocked, sentToBlocked, toldTo } from '../checks/blocked-messages.ts'
import { Blocks } from '../checks/blocks.ts'
import { laterMs } from '../checks/settled-orders.ts'

export const blocksNothing: Mistake = {
  slug: 'blocks-nothing',
  title: 'The list is kept, and changes nothing',
  cause:
    'The node stores the list and tells it in its status. What it sends and takes in does not depend on it.',
  fix: 'Look at the list in two places: in node.filter, which sees all that comes in, and in one function that all you send passes through.',
  supersedes: ['counts-sends-only'],
  /** A list that is told and changes nothing: what goes to blocked peers goes, what comes is taken, nothing is counted. */
  evidence(run) {
    if (statusTellsBlocks(run).kind === 'fails' || statusesOf(run).some(({ dropped }) => dropped !== 0))
      return undefined
    const blocks = new Blocks(run)
    const [leak] = sentToBlocked(run, blocks).filter(
      ({ sent, order }) => !sent.isReply && sent.event.at > order.operation.invokedAt + laterMs,
    )
    const heard = heardFromBlocked(run, blocks).find(
      ({ sent, delivery, learn, order }) =>
        !sent.isReply && learn.cause === delivery.id && order.operation === leak?.order.operation,
    )
    if (leak === undefined || heard === undefined) return undefined
    const { src, dest, at, body } = leak.sent.event
    const { delivery, learn } = heard
    return `${toldTo(leak.order)} At ${formatTime(at)} ${src} sent ${dest} ${formatType(body.type)}, and at ${formatTime(delivery.at)} it learned ${formatValue(learn.value)} from ${delivery.src}.`
  },
}
