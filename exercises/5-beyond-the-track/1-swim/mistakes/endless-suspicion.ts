import { cite, formatTime, type Mistake } from '#checks'
import { suspicionMs } from '../bounds.ts'
import { findFailingEntry } from '../checks/history.ts'

export const endlessSuspicion: Mistake = {
  slug: 'endless-suspicion',
  title: 'A suspicion does not time out',
  cause:
    'The 10 s timer does not drop the suspect. The node may restart the timer for every copy of the suspicion, or never start it for this suspicion.',
  fix: "Start the 10 s timer whenever a suspicion, local or gossiped, is newer than your table entry. Don't restart it for a repeat of that suspicion.",
  *evidence(run, finding) {
    const entry = findFailingEntry(run, finding, 'crashed-member-listed')
    if (finding && entry?.state === 'suspect' && finding.at - entry.at >= 2 * suspicionMs)
      yield cite(
        [entry.event],
        `${entry.observer} suspected ${entry.member} at ${formatTime(entry.at)}, and still listed it as a suspect ${formatTime(finding.at - entry.at)} later.`,
      )
  },
}
