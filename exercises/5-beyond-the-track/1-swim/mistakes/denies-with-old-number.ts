import { cite, formatTime, type Mistake } from '#checks'
import { findFailingEntry, getAllChanges, getDeliveries, mentionsPair } from '../checks/history.ts'

export const refutesWithOldIncarnation: Mistake = {
  slug: 'denies-with-old-number',
  title: "A suspect doesn't raise its incarnation",
  cause:
    'The node ignores the suspicion, or refutes it without increasing its incarnation number. "Suspect" overrides "alive" at the same incarnation.',
  fix: 'When a node learns that it is suspected or dropped at incarnation i, have it gossip "alive" with incarnation i + 1.',
  *evidence(run, finding) {
    const drop = findFailingEntry(run, finding, 'live-member-dropped')
    if (drop === undefined || getAllChanges(run).some(({ incarnation }) => incarnation > 0)) return
    const { member, observer, at } = drop
    for (const { src, dest, body, delivery } of getDeliveries(run))
      if (dest === member && delivery.at < at && mentionsPair(body, member, 'suspect'))
        yield cite(
          [delivery, drop.event],
          `${src} told ${member} at ${formatTime(delivery.at)} that it was suspected, but ${member} stayed at incarnation 0. ${observer} dropped it at ${formatTime(at)}.`,
        )
  },
}
