import { formatTime, formatType, formatValue, getReplicaHistory, type Mistake } from '#checks'
import { findBlockedArrivals, findLeakedValues, wasRejected } from '../checks/blocked-messages.ts'

export const repliesBypassBlocklist: Mistake = {
  slug: 'answers-let-through',
  title: 'RPC replies bypass the blocklist',
  cause:
    "The handlers check the blocklist, but the code that awaits node.rpc doesn't. If a peer is blocked while its reply is in flight, the node still accepts that reply.",
  fix: 'Check the blocklist when a reply arrives. You can do this in node.filter, which sees replies as well as requests.',
  evidence(run) {
    const accepted = findLeakedValues(run).filter(({ delivery, learn }) => learn.cause === delivery.id)
    const [first] = accepted
    if (first === undefined || accepted.some(({ sent }) => !sent.isReply)) return undefined
    const history = getReplicaHistory(run)
    const rejected = findBlockedArrivals(run).find(
      (arrival) => !arrival.sent.isReply && wasRejected(run, history, arrival),
    )
    if (rejected === undefined) return undefined
    const { sent, delivery, learn, command } = first
    const { src, dest } = delivery
    const request = run.index.serverMessages.find(({ reply }) => reply === sent)
    const prefix =
      request === undefined ? '' : `${dest} sent ${src} a request at ${formatTime(request.event.at)}. `
    return `${prefix}${dest} was told to block ${src} at ${formatTime(command.operation.invokedAt)}, but learned ${formatValue(learn.value)} from its "${sent.event.body.type}" reply at ${formatTime(delivery.at)}. In contrast, ${rejected.delivery.dest} rejected ${formatType(rejected.sent.event.body.type)} from ${rejected.delivery.src} at ${formatTime(rejected.delivery.at)}.`
  },
}
