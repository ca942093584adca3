import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { gracePeriodMs } from '../checks/acked-commands.ts'
import { checkPartitionStatus, findStatusReplies } from '../checks/block-status.ts'
import { describeCommand, findBlockedSends, findLeakedValues } from '../checks/blocked-messages.ts'

export const blocksNothing: Mistake = {
  slug: 'blocks-nothing',
  title: "The blocklist isn't enforced",
  cause: 'The node stores and reports the blocklist, but ignores it when sending and receiving.',
  fix: 'Check the blocklist in two places: in node.filter for incoming messages, and in one function that every send goes through.',
  supersedes: ['counts-sends-only'],
  evidence(run) {
    if (
      checkPartitionStatus(run).kind === 'fails' ||
      findStatusReplies(run).some(({ dropped }) => dropped !== 0)
    )
      return undefined
    const [leak] = findBlockedSends(run).filter(
      ({ sent, command }) => !sent.isReply && sent.event.at > command.operation.invokedAt + gracePeriodMs,
    )
    const accepted = findLeakedValues(run).find(
      ({ sent, delivery, learn, command }) =>
        !sent.isReply && learn.cause === delivery.id && command.operation === leak?.command.operation,
    )
    if (leak === undefined || accepted === undefined) return undefined
    const { src, dest, at, body } = leak.sent.event
    const { delivery, learn } = accepted
    return `${describeCommand(leak.command)} ${src} still sent ${formatType(body.type)} to ${dest} at ${formatTime(at)}, and learned ${formatValue(learn.value)} from ${delivery.src} at ${formatTime(delivery.at)}.`
  },
}
