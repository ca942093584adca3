import { formatTime, formatValue, type Mistake } from '#checks'
import { againsOf } from '../checks/added-again.ts'

export const sameTagAgain: Mistake = {
  slug: 'same-tag-again',
  title: 'A second addition has the name of the first',
  cause:
    'Additions are named by their node and their element. When a node adds an element again, the name is the same, and it stands among the removed.',
  fix: 'Count the additions of a node, and put the number into the name: no two additions may have the same.',
  supersedes: ['removed-for-good', 'removes-by-name', 'forgets-removals'],
  /** Who had added an element before could not add it again, and who had not could. */
  evidence(run) {
    const agains = againsOf(run)
    const first = agains.find(({ isShown }) => !isShown)
    const other = agains.find(({ isShown }) => isShown)
    if (first === undefined || other === undefined) return undefined
    if (agains.some(({ isShown, hadAdded }) => isShown === hadAdded)) return undefined
    return `${first.add.node} had added ${formatValue(first.add.value)} before it was removed. It added it again at ${formatTime(first.add.at)}, and didn't show it. ${other.add.node} could add ${formatValue(other.add.value)}, which had been removed as well: it had never added that before. So it went every time.`
  },
}
