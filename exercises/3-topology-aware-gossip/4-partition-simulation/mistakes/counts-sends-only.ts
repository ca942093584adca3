import { formatTime, formatType, formatValue, type Mistake, pluralize } from '#checks'
import { getBlocklists } from '../checks/blocklist-history.ts'
import { findStatusIntervals } from '../checks/drop-count.ts'

export const countsSendsOnly: Mistake = {
  slug: 'counts-sends-only',
  title: "Incoming drops aren't counted",
  cause:
    "The node doesn't increment messages_dropped when it rejects an incoming message from a blocked peer.",
  fix: 'Count incoming messages too: increment messages_dropped each time node.filter rejects one.',
  evidence(run) {
    const blocklists = getBlocklists(run)
    for (const { node, before, after, growth, blockedArrivals, hasCommand } of findStatusIntervals(run)) {
      const request = blockedArrivals.find(
        ({ sent, delivery }) => !sent.isReply && blocklists.listsAt(node, delivery.id).length === 1,
      )
      if (growth !== 0 || hasCommand || request === undefined) continue
      const { sent, delivery } = request
      return `Between ${formatTime(before?.at ?? 0)} and ${formatTime(after.at)}, ${node}'s messages_dropped stayed at ${formatValue(after.dropped)}. It received ${pluralize(blockedArrivals.length, 'message')} from blocked peers, including ${formatType(sent.event.body.type)} from ${delivery.src} at ${formatTime(delivery.at)}.`
    }
    return undefined
  },
}
