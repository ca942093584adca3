import { cite, formatTime, getMemberHistory, type Mistake, membershipEntryAt } from '#checks'
import { findFailingEntry } from '../checks/history.ts'

export const rejoinsWithOldIncarnation: Mistake = {
  slug: 'returns-with-old-number',
  title: "A restarted node doesn't refute being dropped",
  cause:
    'The node restarts at incarnation 0, so its "dropped" status still takes precedence. The node never learns that it was dropped, ignores the update, or fails to raise its incarnation above the one in the update.',
  fix: 'Reply to pings even from dropped nodes. In every message, tell the receiver its status in your table. Refute "dropped" just as you refute "suspect".',
  *evidence(run, finding) {
    const drop = findFailingEntry(run, finding, 'restarted-member-missing')
    if (finding === undefined || drop === undefined || drop.at === finding.at) return
    const { observer, member, incarnation } = drop
    const own = membershipEntryAt(getMemberHistory(run, member), member, finding.at)
    if (own !== undefined && own.incarnation <= incarnation)
      yield cite(
        [drop.event, own.event],
        `${observer} dropped ${member} at incarnation ${incarnation}. At ${formatTime(finding.at)}, the restarted ${member} was still at incarnation ${own.incarnation}.`,
      )
  },
}
