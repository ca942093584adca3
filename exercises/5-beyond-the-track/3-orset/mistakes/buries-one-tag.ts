import { formatTime, formatValue, type Mistake } from '#checks'
import { showsAfter, updatesOf } from '../checks/updates.ts'

export const buriesOneTag: Mistake = {
  slug: 'buries-one-tag',
  title: 'A removal takes away one addition of several',
  cause:
    'An element may have been added at several nodes. The removal takes away one of these additions, and the others keep the element in the set.',
  fix: 'Remove every addition of the element that the node knows of.',
  supersedes: ['forgets-removals'],
  /** A node acknowledged a removal, and went on showing the element. */
  evidence(run) {
    const updates = updatesOf(run)
    for (const removal of updates) {
      if (removal.kind !== 'remove' || !showsAfter(run, removal)) continue
      const adders = new Set(
        updates.flatMap(({ kind, key, node, arrival }) =>
          kind === 'add' && key === removal.key && arrival.id < removal.arrival.id ? [node] : [],
        ),
      )
      if (adders.size < 2) continue
      return `${formatValue(removal.value)} had been added at ${[...adders].join(' and ')}. ${removal.node} acknowledged its removal at ${formatTime(removal.at)}, and still showed it.`
    }
    return undefined
  },
}
