import { formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { findUpdates, getExpectedState } from '../checks/updates.ts'

export const forgetsRemovals: Mistake = {
  slug: 'forgets-removals',
  title: 'Removals are not recorded',
  cause:
    'The node deletes the element without recording the removal, so the element looks new when another replica gossips it.',
  fix: "Track each node's highest add counter in a version vector. If an incoming tag is covered by your vector but missing from your set, it was removed. Don't add it back.",
  supersedes: ['removes-by-name'],
  evidence(run) {
    const updates = findUpdates(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'learn') continue
      const cause = run.trace.events[event.cause ?? -1]
      if (cause?.kind !== 'deliver' || isClient(cause.src)) continue
      const elementUpdates = updates.filter(({ value }) => value === event.value)
      const earlier = elementUpdates.filter(({ arrival }) => arrival.id < event.id)
      const removal = earlier.findLast(({ kind, node }) => kind === 'remove' && node === event.node)
      if (
        removal === undefined ||
        earlier.at(-1) !== removal ||
        getExpectedState(run, elementUpdates) !== 'absent'
      )
        continue
      return `${event.node} removed ${formatValue(event.value)} at ${formatTime(removal.at)}, and no client added it again. At ${formatTime(event.at)}, a "${run.index.sent[cause.message]?.event.body.type}" from ${cause.src} restored it.`
    }
    return undefined
  },
}
