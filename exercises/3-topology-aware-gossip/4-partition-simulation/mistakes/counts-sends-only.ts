import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findStatusIntervals } from '../checks/drop-count.ts'

export const countsSendsOnly: Mistake = {
  slug: 'counts-sends-only',
  title: "Incoming drops aren't counted",
  cause:
    "The node doesn't increment messages_dropped when it rejects an incoming message from a blocked peer.",
  fix: 'Count incoming messages too: increment messages_dropped each time node.filter rejects one.',
  *evidence(run, finding) {
    if (finding?.reason !== 'incoming-drops-uncounted') return
    for (const { node, before, after, growth, blockedArrivals, commands } of findStatusIntervals(run)) {
      if (after.at !== finding.at || growth !== 0 || commands.length > 0) continue
      if (blockedArrivals.every(({ sent }) => sent.isReply)) continue
      yield cite(
        [...blockedArrivals.map(({ delivery }) => delivery), after.operation],
        `From ${formatTime(before?.at ?? 0)} to ${formatTime(after.at)}, ${node} received ${pluralize(blockedArrivals.length, 'message')} from blocked peers, and messages_dropped stayed at ${formatValue(after.dropped)}.`,
      )
    }
  },
  // If the counter is ever reset, an unchanged count doesn't show that nothing was counted.
  isRefutedBy: (run) => findStatusIntervals(run).some(({ growth }) => growth < 0),
}
