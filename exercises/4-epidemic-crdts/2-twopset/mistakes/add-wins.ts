import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { findRestoredOnlyBy } from '../checks/reinsertions.ts'

export const addWins: Mistake = {
  slug: 'add-wins',
  title: 'Merge restores removed elements',
  cause:
    'The "add" handler respects tombstones, but "merge" clears or ignores them. A removed element then reappears when an out-of-date replica gossips it.',
  fix: "Never delete a tombstone. An element is present if it's in the add set and not in the remove set. (Add-wins sets exist, but they need a unique tag for each add.)",
  *evidence(run) {
    for (const restored of findRestoredOnlyBy(run, 'merge', workload))
      yield cite(
        [restored.operation],
        `${restored.node} removed ${formatValue(restored.value)} at ${formatTime(restored.removedAt)}, and a client's "merge" restored it at ${formatTime(restored.at)}. An "add" never restored an element.`,
      )
  },
}
