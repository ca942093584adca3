import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { findLeakedValues } from '../checks/blocked-messages.ts'

export const buffersBlockedMessages: Mistake = {
  slug: 'kept-for-later',
  title: 'Blocked messages are buffered',
  cause:
    'The node queues messages from blocked peers and handles them after the partition heals. A real partition would have lost them.',
  fix: 'Discard blocked messages. Nodes catch up by comparing state after the partition heals.',
  evidence(run) {
    for (const { sent, delivery, learn } of findLeakedValues(run)) {
      const cause = run.trace.events[learn.cause ?? -1]
      if (cause?.kind !== 'deliver' || !isClient(cause.src)) continue
      const { body } = run.index.sent[cause.message]?.event ?? {}
      if (body?.type !== 'heal' && body?.type !== 'partition') continue
      return `At ${formatTime(delivery.at)}, ${delivery.dest} received ${formatValue(learn.value)} in ${formatType(sent.event.body.type)} from blocked peer ${delivery.src}. It stored the value while handling "${body.type}" at ${formatTime(learn.at)}, before any unblocked node had sent it.`
    }
    return undefined
  },
}
