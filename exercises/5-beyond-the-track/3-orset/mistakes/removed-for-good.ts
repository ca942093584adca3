import { formatTime, formatValue, type Mistake } from '#checks'
import { findReAdds } from '../checks/re-adds.ts'

export const cannotReAdd: Mistake = {
  slug: 'removed-for-good',
  title: "Removed elements can't be re-added",
  cause:
    'The node keeps tombstones for elements, as in task 4.2, instead of for tags. A removed element therefore stays hidden when a client re-adds it.',
  fix: 'Give each add a unique tag, such as a (node ID, counter) pair. To remove an element, remove its tags.',
  supersedes: ['removes-by-name', 'forgets-removals'],
  evidence(run) {
    const reAdds = findReAdds(run)
    const [first] = reAdds
    if (first === undefined || reAdds.some(({ isVisible }) => isVisible)) return undefined
    if (reAdds.every(({ hadAdded }) => hadAdded)) return undefined
    const { add, removal } = first
    return `${removal.node} removed ${formatValue(add.value)} at ${formatTime(removal.at)}. ${add.node} acknowledged a new add at ${formatTime(add.at)}, but the element didn't appear. Every re-add failed this way.`
  },
}
