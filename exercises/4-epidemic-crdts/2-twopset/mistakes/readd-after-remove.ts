import { formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { broughtBackOnlyBy } from '../checks/meetings.ts'

export const readdAfterRemove: Mistake = {
  slug: 'readd-after-remove',
  title: 'Adding it again brings a removed element back',
  cause:
    'add takes the tombstone away, so the element is there again, on this replica. The others keep their tombstones, and when they gossip, it is gone once more.',
  fix: 'Let add touch the added elements only. A tombstone is for ever; who needs to add and remove by turns needs another type of set.',
  /** Where a client brings it once more, an element that was removed comes back by every add and by no merge. */
  evidence(run) {
    const difference = broughtBackOnlyBy(run, 'add', workload)
    if (difference === undefined) return undefined
    const { back, stayed } = difference
    return `${formatValue(back.value)} was removed from ${back.node} at ${formatTime(back.goneAt)}. At ${formatTime(back.at)} a client added it again, and ${back.node} showed it. A "merge" that named ${formatValue(stayed.value)}, which was gone from ${stayed.node}, did not bring that back.`
  },
}
