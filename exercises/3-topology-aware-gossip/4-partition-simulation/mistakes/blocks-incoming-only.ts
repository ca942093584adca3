import { formatTime, formatType, getReplicaHistory, type Mistake } from '#checks'
import { gracePeriodMs } from '../checks/acked-commands.ts'
import {
  describeCommand,
  findBlockedArrivals,
  findBlockedSends,
  findLeakedValues,
  wasRejected,
} from '../checks/blocked-messages.ts'

export const blocksIncomingOnly: Mistake = {
  slug: 'blocks-incoming-only',
  title: 'Only incoming messages are blocked',
  cause: 'The node rejects messages from blocked peers but keeps sending to them.',
  fix: 'Route every send through one function that checks the blocklist.',
  evidence(run) {
    const leaks = findBlockedSends(run).filter(
      ({ sent, command }) => !sent.isReply && sent.event.at > command.operation.invokedAt + gracePeriodMs,
    )
    const [first] = leaks
    if (first === undefined || findLeakedValues(run).length > 0) return undefined
    const history = getReplicaHistory(run)
    const stillRejectsIncoming = findBlockedArrivals(run).some(
      (arrival) =>
        arrival.command === first.command &&
        arrival.delivery.id > first.sent.event.id &&
        wasRejected(run, history, arrival),
    )
    if (!stillRejectsIncoming) return undefined
    const { src, dest, at, body } = first.sent.event
    return `${describeCommand(first.command)} No message from a blocked peer was accepted, but ${src} sent ${formatType(body.type)} to ${dest} at ${formatTime(at)}.`
  },
}
