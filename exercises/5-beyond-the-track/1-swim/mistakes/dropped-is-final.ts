import { cite, formatTime, getMemberHistory, type Mistake } from '#checks'
import { findFailingEntry, findRefutation, getDeliveries, mentionsPair } from '../checks/history.ts'

export const droppedNodeCannotRejoin: Mistake = {
  slug: 'dropped-is-final',
  title: "A dropped node can't rejoin",
  cause:
    'The node ignores all updates about a dropped peer, even those that carry a higher incarnation number.',
  fix: 'Compare incarnation numbers first. An update with a higher number overrides even a "dropped" entry.',
  *evidence(run, finding) {
    const drop = findFailingEntry(run, finding, 'restarted-member-missing')
    const refutation = drop && findRefutation(run, drop.member, drop.incarnation)
    if (drop === undefined || refutation?.state !== 'alive') return
    const { observer, member } = drop
    const { incarnation } = refutation
    const history = getMemberHistory(run, member)
    const isUndone = (old: typeof drop) =>
      history.some((later) => later.observer === old.observer && later.at > old.at)
    if (history.some((entry) => entry.state === 'dropped' && isUndone(entry))) return
    const since = Math.max(refutation.at, drop.at)
    for (const { src, dest, at, body, delivery } of getDeliveries(run))
      if (src === member && dest === observer && at >= since && mentionsPair(body, member, incarnation))
        yield cite(
          [drop.event, delivery],
          `${observer} dropped ${member} at incarnation ${drop.incarnation}. It received incarnation ${incarnation} from ${member} at ${formatTime(delivery.at)}, but never listed it again.`,
        )
  },
}
