import { formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { groupUpdatesByKey, hadObserved, wasVisibleBefore } from '../checks/updates.ts'

export const removesConcurrentAdds: Mistake = {
  slug: 'removes-by-name',
  title: 'Remove deletes concurrent adds',
  cause:
    'The node gossips a removal by naming the element instead of its tags. Receivers then delete even the tags that the removing node never saw.',
  fix: "When removing an element, record which of its tags the node has seen. The element stays in the set if it has a tag that wasn't removed.",
  evidence(run) {
    const byKey = groupUpdatesByKey(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'forget') continue
      const cause = run.trace.events[event.cause ?? -1]
      if (cause?.kind !== 'deliver' || isClient(cause.src)) continue
      const updates = byKey.get(JSON.stringify(event.value)) ?? []
      const add = updates.findLast(
        ({ kind, node, arrival }) => kind === 'add' && node === event.node && arrival.id < event.id,
      )
      // A node that already had the element may have ignored the add, which is a different mistake.
      if (add === undefined || wasVisibleBefore(run, add)) continue
      const removals = updates.filter(({ kind }) => kind === 'remove')
      if (!removals.every((removal) => hadObserved(run, removal, add) === false)) continue
      return `${event.node} added ${formatValue(event.value)} at ${formatTime(add.at)} and deleted it at ${formatTime(event.at)}, after a "${run.index.sent[cause.message]?.event.body.type}" from ${cause.src}. No remove had observed that add.`
    }
    return undefined
  },
}
