import { formatTime, formatValue, type Mistake } from '#checks'
import { findReAdds } from '../checks/re-adds.ts'

export const reusedTags: Mistake = {
  slug: 'same-tag-again',
  title: 'Tags are reused',
  cause:
    'A tag consists of only the node and the element, so a re-add on the same node reuses a removed tag.',
  fix: 'Include a per-node counter in the tag, so that every add is unique.',
  supersedes: ['removed-for-good', 'removes-by-name', 'forgets-removals'],
  evidence(run) {
    const reAdds = findReAdds(run)
    const failed = reAdds.find(({ isVisible }) => !isVisible)
    const succeeded = reAdds.find(({ isVisible }) => isVisible)
    if (failed === undefined || succeeded === undefined) return undefined
    if (reAdds.some(({ isVisible, hadAdded }) => isVisible === hadAdded)) return undefined
    return `${failed.add.node} re-added ${formatValue(failed.add.value)} at ${formatTime(failed.add.at)} with no effect, but ${succeeded.add.node} could re-add ${formatValue(succeeded.add.value)}. Re-adds failed exactly when the same node had added the element before.`
  },
}
