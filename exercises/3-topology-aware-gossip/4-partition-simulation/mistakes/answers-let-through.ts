import { formatTime, formatType, formatValue, getReplicaHistory, type Mistake } from '#checks'
import { cameFromBlocked, heardFromBlocked, wasRefused } from '../checks/blocked-messages.ts'
import { Blocks } from '../checks/blocks.ts'

export const answersLetThrough: Mistake = {
  slug: 'answers-let-through',
  title: 'Answers come through the block',
  cause:
    'The handlers look at the list, and what node.rpc brings back does not. An answer to a request that went out before the order is still under way when it comes.',
  fix: 'Refuse in node.filter, which sees answers as well; or look at the list again when the answer is there.',
  /** A node that refuses what blocked peers send it, and takes their answers to what it had asked before. */
  evidence(run) {
    const blocks = new Blocks(run)
    const heard = heardFromBlocked(run, blocks).filter(({ delivery, learn }) => learn.cause === delivery.id)
    const [first] = heard
    if (first === undefined || heard.some(({ sent }) => !sent.isReply)) return undefined
    const knowing = getReplicaHistory(run)
    const refused = cameFromBlocked(run, blocks).find(
      (one) => !one.sent.isReply && wasRefused(run, knowing, one),
    )
    if (refused === undefined) return undefined
    const { sent, delivery, learn, order } = first
    const { src, dest } = delivery
    const asked = run.index.serverMessages.find(({ reply }) => reply === sent)
    const before = asked === undefined ? '' : `At ${formatTime(asked.event.at)} ${dest} asked ${src}. `
    return `${before}At ${formatTime(order.operation.invokedAt)} ${dest} was told to block ${src}; at ${formatTime(delivery.at)} the answer came, ${formatType(sent.event.body.type)}, and ${dest} learned ${formatValue(learn.value)} from it. The "${refused.sent.event.body.type}" that came to ${refused.delivery.dest} from ${refused.delivery.src} at ${formatTime(refused.delivery.at)} was refused.`
  },
}
