import { cite, formatList, type Mistake, pluralize } from '#checks'
import { findStatusIntervals, inferSuppressedSends } from '../checks/drop-count.ts'

export const countsSendsTwice: Mistake = {
  slug: 'counts-sends-twice',
  title: 'Suppressed sends are counted twice',
  cause: 'The counter is incremented both where the node decides to send and where it suppresses the send.',
  fix: 'Count blocked sends in one place: the function that sends all your messages.',
  needsExactTiming: true,
  *evidence(run, finding) {
    if (finding?.reason !== 'sends-overcounted') return
    for (const interval of findStatusIntervals(run)) {
      const { node, after, growth } = interval
      const suppressed = inferSuppressedSends(run, interval)
      if (suppressed === undefined || growth !== 2 * suppressed.maxCount) continue
      yield cite(
        [suppressed.request, after.operation],
        `For one broadcast, ${node} sent ${pluralize(suppressed.sendsPerPeer, 'message')} to each unblocked peer, but counted twice as many drops for ${formatList(suppressed.blocked)}.`,
      )
    }
  },
}
