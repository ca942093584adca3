import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findDeviation, findEarlierAdds, getElements } from '../checks/elements.ts'

export const removesOnlyOneTag: Mistake = {
  slug: 'buries-one-tag',
  title: 'Remove misses some tags',
  cause:
    'An element that was added several times has several tags. If a remove deletes only some of them, the element stays in the set.',
  fix: "Remove all of the element's tags that the node has observed.",
  *evidence(run, finding) {
    const { element, update } = findDeviation(run, finding) ?? {}
    if (element === undefined || update?.kind !== 'remove') return
    yield cite(
      [update.operation],
      `${formatValue(element.value)} was added ${pluralize(findEarlierAdds(element, update).length, 'time')}. ${update.node} acknowledged its removal at ${formatTime(update.arrival.at)}, but still had it.`,
    )
  },
  // Failing to remove an element that has a single tag is a different bug.
  isRefutedBy: (run) =>
    getElements(run).some((element) =>
      element.deviations.some(
        ({ update }) => update?.kind === 'remove' && findEarlierAdds(element, update).length < 2,
      ),
    ),
}
