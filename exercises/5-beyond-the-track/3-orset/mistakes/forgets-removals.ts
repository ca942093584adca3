import { formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { fateOf, updatesOf } from '../checks/updates.ts'

export const forgetsRemovals: Mistake = {
  slug: 'forgets-removals',
  title: 'Nothing remembers a removal',
  cause:
    'The removed element is deleted. Another replica still has it, and tells of it; to a set without a memory of the removal that is news.',
  fix: 'Keep for each node the highest number of its additions that you have seen. An addition that you lack though you have seen its number was removed: leave it out.',
  supersedes: ['removes-by-name'],
  /** A node removed an element that was never added again, and a message of another brought it back. */
  evidence(run) {
    const updates = updatesOf(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'learn') continue
      const cause = run.trace.events[event.cause ?? -1]
      if (cause?.kind !== 'deliver' || isClient(cause.src)) continue
      const all = updates.filter(({ value }) => value === event.value)
      const own = all.filter(({ arrival }) => arrival.id < event.id)
      const removal = own.findLast(({ kind, node }) => kind === 'remove' && node === event.node)
      if (removal === undefined || own.at(-1) !== removal || fateOf(run, all) !== 'gone') continue
      return `${event.node} removed ${formatValue(event.value)} at ${formatTime(removal.at)}, and nobody added it after that. At ${formatTime(event.at)} a "${run.index.sent[cause.message]?.event.body.type}" from ${cause.src} brought it back.`
    }
    return undefined
  },
}
