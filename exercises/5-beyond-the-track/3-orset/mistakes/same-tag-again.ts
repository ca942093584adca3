import { formatTime, formatValue, type Mistake } from '#checks'
import { findReAdds } from '../checks/re-adds.ts'

export const reusedTags: Mistake = {
  slug: 'same-tag-again',
  title: 'Tags are reused',
  cause:
    'The node builds each tag from just its ID and the element. Re-adding an element therefore reuses a tag that was already removed.',
  fix: 'Include a per-node counter in the tag, so that every add gets a unique tag.',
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
