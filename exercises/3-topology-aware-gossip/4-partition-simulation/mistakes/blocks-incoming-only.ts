import { formatTime, formatType, getReplicaHistory, type Mistake } from '#checks'
import {
  cameFromBlocked,
  heardFromBlocked,
  sentToBlocked,
  toldTo,
  wasRefused,
} from '../checks/blocked-messages.ts'
import { Blocks } from '../checks/blocks.ts'
import { laterMs } from '../checks/settled-orders.ts'

export const blocksIncomingOnly: Mistake = {
  slug: 'blocks-incoming-only',
  title: 'Only what comes in is blocked',
  cause: 'What comes from blocked peers is refused, but the node goes on sending to them.',
  fix: 'Let all that you send pass through one function that looks at the list first.',
  /** A node that refuses what comes from blocked peers, and goes on sending to them under the same order. */
  evidence(run) {
    const blocks = new Blocks(run)
    const leaks = sentToBlocked(run, blocks).filter(
      ({ sent, order }) => !sent.isReply && sent.event.at > order.operation.invokedAt + laterMs,
    )
    const [first] = leaks
    if (first === undefined || heardFromBlocked(run, blocks).length > 0) return undefined
    const knowing = getReplicaHistory(run)
    const stillRefused = cameFromBlocked(run, blocks).some(
      (one) =>
        one.order === first.order && one.delivery.id > first.sent.event.id && wasRefused(run, knowing, one),
    )
    if (!stillRefused) return undefined
    const { src, dest, at, body } = first.sent.event
    return `${toldTo(first.order)} Nothing that came from a blocked peer was taken in this run. But at ${formatTime(at)} ${src} sent ${dest} ${formatType(body.type)}.`
  },
}
