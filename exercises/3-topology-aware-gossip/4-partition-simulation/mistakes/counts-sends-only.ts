import { formatTime, formatType, formatValue, type Mistake, pluralize } from '#checks'
import { BlocklistHistory } from '../checks/blocklist-history.ts'
import { findStatusIntervals } from '../checks/drop-count.ts'

export const countsSendsOnly: Mistake = {
  slug: 'counts-sends-only',
  title: "Incoming drops aren't counted",
  cause:
    'messages_dropped counts only suppressed sends, or nothing at all. It misses rejected incoming messages.',
  fix: 'Also increment the counter in the filter, once per rejected message.',
  evidence(run) {
    const blocklists = new BlocklistHistory(run)
    for (const { node, before, after, growth, blockedArrivals, hasCommand } of findStatusIntervals(
      run,
      blocklists,
    )) {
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
