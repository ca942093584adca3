import { cite, formatTime, type Mistake } from '#checks'
import { findFailingEntry, getAllChanges } from '../checks/history.ts'

export const noSuspicionPeriod: Mistake = {
  slug: 'drops-at-once',
  title: 'No suspicion period',
  cause:
    'The node drops a slow peer without giving it time to refute the suspicion, or omits suspects from its membership list.',
  fix: 'Mark an unresponsive node as "suspect" and keep listing it. Drop it only if it does not refute the suspicion within 10 s.',
  isRefutedBy: (run) => getAllChanges(run).some(({ state }) => state === 'suspect'),
  *evidence(run, finding) {
    const drop = findFailingEntry(run, finding, 'live-member-dropped')
    if (drop === undefined) return
    const { observer, member, at } = drop
    for (const fault of run.trace.plan.faults)
      if (fault.kind === 'pause' && fault.node === member && fault.from < at && at <= fault.to)
        yield cite(
          [drop.event],
          `${observer} dropped ${member} at ${formatTime(at)}, while ${member} was only paused. No node ever listed a suspect.`,
        )
  },
}
