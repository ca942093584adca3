import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findFailedReAdd, findReAdds, getElements } from '../checks/elements.ts'

export const reusedTags: Mistake = {
  slug: 'same-tag-again',
  title: 'Tags are reused',
  cause:
    'Re-adding an element reuses a tag that was already removed. This happens if a tag consists of just the node ID and the element.',
  fix: 'Include a per-node counter in the tag, so that every add gets a unique tag.',
  *evidence(run, finding) {
    const reAdd = findFailedReAdd(run, finding)
    if (reAdd?.isRepeat !== true) return
    const { add, loss } = reAdd
    yield cite(
      [loss, add.operation],
      `${add.node} re-added ${formatValue(loss.value)} at ${formatTime(add.arrival.at)} with no effect. Re-adds failed only on nodes that had added the element before.`,
    )
  },
  isRefutedBy: (run) =>
    getElements(run)
      .flatMap(findReAdds)
      .some(({ isVisible, isRepeat }) => isVisible === isRepeat),
}
