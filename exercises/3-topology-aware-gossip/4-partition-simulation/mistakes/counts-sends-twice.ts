import { formatList, formatTime, formatType, formatValue, type Mistake, pluralize } from '#checks'
import { findStatusIntervals, inferSuppressedSends } from '../checks/drop-count.ts'

export const countsSendsTwice: Mistake = {
  slug: 'counts-sends-twice',
  title: 'Suppressed sends are counted twice',
  cause: 'The counter is incremented both where the node decides to send and where it suppresses the send.',
  fix: 'Count blocked sends in one place: the function that sends all your messages.',
  needsExactTiming: true,
  evidence(run) {
    for (const interval of findStatusIntervals(run)) {
      const { node, before, after, growth } = interval
      const suppressed = inferSuppressedSends(run, interval)
      if (suppressed === undefined || growth !== 2 * suppressed.maxCount) continue
      const { request, recipients, sendsPerPeer, blocked, maxCount } = suppressed
      return `At ${formatTime(request.event.at)}, ${node} received ${formatType(request.event.body.type)} and sent ${pluralize(sendsPerPeer, 'message')} each to ${formatList(recipients)}, so it suppressed ${pluralize(maxCount, 'send')} to ${formatList(blocked)}. messages_dropped went from ${formatValue(before?.dropped)} to ${formatValue(after.dropped)}.`
    }
    return undefined
  },
}
