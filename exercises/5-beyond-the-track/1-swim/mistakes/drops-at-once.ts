import { formatTime, type Mistake } from '#checks'
import { findFalseDrop } from '../checks/accuracy.ts'
import { getAllChanges } from '../checks/history.ts'

export const noSuspicionPeriod: Mistake = {
  slug: 'drops-at-once',
  title: 'No suspicion period',
  cause: "The node drops a slow peer without giving that peer time to show that it's alive.",
  fix: 'Mark an unresponsive node as "suspect", and drop it only if it does not refute the suspicion within 10 s.',
  isRefutedBy: (run) => getAllChanges(run).some(({ state }) => state === 'suspect'),
  evidence(run) {
    const drop = findFalseDrop(run)
    if (drop === undefined || getAllChanges(run).some(({ state }) => state === 'suspect')) return undefined
    const isStalled = run.trace.plan.faults.some(
      (fault) =>
        fault.kind === 'pause' && fault.node === drop.member && fault.from < drop.at && drop.at <= fault.to,
    )
    if (!isStalled) return undefined
    return `${drop.observer} dropped ${drop.member} at ${formatTime(drop.at)}, while ${drop.member} was only paused. No node ever listed a suspect.`
  },
}
