import { formatTime, formatValue, type Mistake } from '#checks'
import { findUpdates, isVisibleAfter } from '../checks/updates.ts'

export const removesOnlyOneTag: Mistake = {
  slug: 'buries-one-tag',
  title: 'Remove deletes only one tag',
  cause:
    'An element added on several nodes has several tags, so deleting just one tag leaves the element in the set.',
  fix: "Remove all of the element's tags that the node has observed.",
  supersedes: ['forgets-removals'],
  evidence(run) {
    const updates = findUpdates(run)
    for (const removal of updates) {
      if (removal.kind !== 'remove' || !isVisibleAfter(run, removal)) continue
      const origins = new Set(
        updates.flatMap(({ kind, key, node, arrival }) =>
          kind === 'add' && key === removal.key && arrival.id < removal.arrival.id ? [node] : [],
        ),
      )
      if (origins.size < 2) continue
      return `${formatValue(removal.value)} was added on ${[...origins].join(' and ')}. ${removal.node} acknowledged its removal at ${formatTime(removal.at)}, but still had it.`
    }
    return undefined
  },
}
