import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findLeakedValues } from '../checks/blocked-messages.ts'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const buffersBlockedMessages: Mistake = {
  slug: 'kept-for-later',
  title: 'Blocked messages are buffered',
  cause:
    'The node queues messages from blocked peers and handles them after the partition heals. A real partition would have lost them.',
  fix: 'Discard blocked messages. Nodes catch up by comparing state after the partition heals.',
  *evidence(run) {
    for (const { delivery, learn } of findLeakedValues(run)) {
      const command = getBlocklists(run)
        .commands(learn.node)
        .find(({ arrivalId }) => arrivalId === learn.cause)
      if (command === undefined) continue
      yield cite(
        [delivery, learn],
        `${learn.node} received ${formatValue(learn.value)} from blocked peer ${delivery.src} at ${formatTime(delivery.at)}. It stored the value while handling "${command.kind}" at ${formatTime(learn.at)}, before any unblocked node had sent it.`,
      )
    }
  },
}
