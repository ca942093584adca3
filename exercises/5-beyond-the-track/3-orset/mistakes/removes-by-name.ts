import { formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { hadHeard, showedBefore, updatesByKey } from '../checks/updates.ts'

export const removesByName: Mistake = {
  slug: 'removes-by-name',
  title: 'A removal takes away what the remover never saw',
  cause:
    'Nodes tell each other which element to remove, and each drops it as it finds it: also an addition that the remover had never heard of.',
  fix: 'Let a removal name the additions that it takes away. Whoever has another one keeps the element.',
  /** A message made an element vanish that had to stay, from the node that had added it. */
  evidence(run) {
    const byKey = updatesByKey(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'forget') continue
      const cause = run.trace.events[event.cause ?? -1]
      if (cause?.kind !== 'deliver' || isClient(cause.src)) continue
      const updates = byKey.get(JSON.stringify(event.value)) ?? []
      const add = updates.findLast(
        ({ kind, node, arrival }) => kind === 'add' && node === event.node && arrival.id < event.id,
      )
      // A node that already showed the element may have ignored the addition, which is another mistake.
      if (add === undefined || showedBefore(run, add)) continue
      const removals = updates.filter(({ kind }) => kind === 'remove')
      if (!removals.every((removal) => hadHeard(run, removal, add) === false)) continue
      return `${event.node} had added ${formatValue(event.value)} at ${formatTime(add.at)}. At ${formatTime(event.at)} a "${run.index.sent[cause.message]?.event.body.type}" came from ${cause.src}, and ${event.node} dropped it, though nobody who had heard of that addition had removed it.`
    }
    return undefined
  },
}
