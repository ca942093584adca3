import { formatTime, formatValue, type Mistake } from '#checks'
import { againsOf } from '../checks/added-again.ts'

export const removedForGood: Mistake = {
  slug: 'removed-for-good',
  title: 'What was removed never comes back',
  cause:
    'Removed elements are kept by name, as in 4.2. A new addition has the same name, so it counts as removed from the start.',
  fix: 'Give each addition a name of its own, such as its node and a number, and remove additions instead of elements.',
  supersedes: ['removes-by-name', 'forgets-removals'],
  /** Elements were added again after their removal, also by who had never added them, and not one was shown. */
  evidence(run) {
    const agains = againsOf(run)
    const [first] = agains
    if (first === undefined || agains.some(({ isShown }) => isShown)) return undefined
    if (agains.every(({ hadAdded }) => hadAdded)) return undefined
    const { add, removal } = first
    return `${formatValue(add.value)} was removed at ${removal.node} at ${formatTime(removal.at)}. ${add.node} added it again at ${formatTime(add.at)}, acknowledged that, and didn't show it. So it went each time that something removed was added again.`
  },
}
