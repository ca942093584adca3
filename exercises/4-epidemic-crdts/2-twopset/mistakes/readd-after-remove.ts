import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { findRestoredOnlyBy } from '../checks/reinsertions.ts'

export const readdAfterRemove: Mistake = {
  slug: 'readd-after-remove',
  title: 'Add restores removed elements',
  cause:
    'The "add" handler deletes the local tombstone. Other replicas keep theirs, so their gossip removes the element again.',
  fix: 'In the "add" handler, change only the add set. Tombstones are permanent; re-adding needs a different CRDT.',
  *evidence(run) {
    for (const restored of findRestoredOnlyBy(run, 'add', workload))
      yield cite(
        [restored.operation],
        `${restored.node} removed ${formatValue(restored.value)} at ${formatTime(restored.removedAt)}, and an "add" restored it at ${formatTime(restored.at)}. A "merge" never restored an element.`,
      )
  },
}
