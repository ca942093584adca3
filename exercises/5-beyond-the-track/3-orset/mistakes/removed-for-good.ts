import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findFailedReAdd, findReAdds, getElements } from '../checks/elements.ts'

export const cannotReAdd: Mistake = {
  slug: 'removed-for-good',
  title: "Removed elements can't be re-added",
  cause:
    'The node keeps tombstones for elements, as in task 4.2, instead of for tags. A removed element therefore stays hidden when a client re-adds it.',
  fix: 'Give each add a unique tag, such as a (node ID, counter) pair. To remove an element, remove its tags.',
  *evidence(run, finding) {
    const { add, loss } = findFailedReAdd(run, finding) ?? {}
    if (add === undefined || loss === undefined) return
    yield cite(
      [loss, add.operation],
      `${add.node} removed ${formatValue(loss.value)} at ${formatTime(loss.at)}. It acknowledged a new add at ${formatTime(add.arrival.at)}, but the element didn't appear. No re-add ever took effect.`,
    )
  },
  isRefutedBy: (run) =>
    getElements(run)
      .flatMap(findReAdds)
      .some(({ isVisible }) => isVisible),
}
