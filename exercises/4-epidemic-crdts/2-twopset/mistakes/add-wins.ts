import { formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { broughtBackOnlyBy } from '../checks/meetings.ts'

export const addWins: Mistake = {
  slug: 'add-wins',
  title: 'A merge brings back what was removed',
  cause:
    'A client that adds the element again is turned away, but a merge that names it takes its tombstone away, or never asks for it. Every replica that has not heard of the removal still tells of the element; so none can ever be removed.',
  fix: 'Take no tombstone away, and let it win over every add, whoever tells of it: an element is shown when it is among the added and not among the removed. (Sets in which adds win exist; they give every add a name of its own, and remove those names.)',
  supersedes: ['readd-after-remove', 'drops-early-tombstones'],
  /** Where a client brings it once more, an element that was removed comes back by every merge and by no add. */
  evidence(run) {
    const difference = broughtBackOnlyBy(run, 'merge', workload)
    if (difference === undefined) return undefined
    const { back, stayed } = difference
    return `${formatValue(back.value)} was gone from ${back.node} at ${formatTime(back.goneAt)}. At ${formatTime(back.at)} a client sent ${back.node} a "merge" that named it, and ${back.node} showed it again. An "add" of ${formatValue(stayed.value)}, which was gone from ${stayed.node}, did not bring that back.`
  },
}
