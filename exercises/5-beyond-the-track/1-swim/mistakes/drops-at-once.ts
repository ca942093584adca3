import { formatTime, type Mistake } from '#checks'
import { wrongDrop } from '../checks/accuracy.ts'
import { allBeliefs } from '../checks/history.ts'

export const dropsAtOnce: Mistake = {
  slug: 'drops-at-once',
  title: 'A silent node leaves the list at once',
  cause: 'A node that is only slow is off the list before it has had a chance to deny anything.',
  fix: 'Keep a silent node on the list as "suspect", and drop it only if that still stands 10 s later.',
  isRefutedBy: (run) => allBeliefs(run).some(({ state }) => state === 'suspect'),
  evidence(run) {
    const drop = wrongDrop(run)
    if (drop === undefined || allBeliefs(run).some(({ state }) => state === 'suspect')) return undefined
    const isStalled = run.trace.plan.faults.some(
      (fault) =>
        fault.kind === 'pause' && fault.node === drop.member && fault.from < drop.at && drop.at <= fault.to,
    )
    if (!isStalled) return undefined
    return `On ${drop.observer}'s list ${drop.member} went from alive to gone at ${formatTime(drop.at)}, while it was only stalled. No list ever showed a suspect.`
  },
}
