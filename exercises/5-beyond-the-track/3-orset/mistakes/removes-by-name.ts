import {
  cite,
  type ElementVerdict,
  formatTime,
  formatValue,
  getHappensBefore,
  type Mistake,
  type Run,
} from '#checks'
import { findDeviation, getElements } from '../checks/elements.ts'

export const removesConcurrentAdds: Mistake = {
  slug: 'removes-by-name',
  title: 'Remove deletes concurrent adds',
  cause:
    'A removal applies to the whole element instead of to specific tags. Receivers then delete even the tags that the removing node never saw.',
  fix: "When removing an element, record which of its tags the node has seen. The element stays in the set if it has a tag that wasn't removed.",
  *evidence(run, finding) {
    const deviation = findDeviation(run, finding)
    if (deviation?.expected !== 'present' || deviation.sender === undefined) return
    const { element, node, event, sender } = deviation
    for (const { add, remove } of findConflicts(run, element)) {
      if (![add, remove].every(({ arrival }) => getHappensBefore(run)(arrival, node, event.id))) continue
      yield cite(
        [add.operation, remove.operation, event],
        `${add.node} added ${formatValue(element.value)} at ${formatTime(add.arrival.at)}, and ${node} dropped it at ${formatTime(event.at)}, after gossip from ${sender}. ${remove.node}'s remove couldn't have observed that add.`,
      )
    }
  },
  // If any add survives a concurrent remove, then removes do distinguish between adds.
  isRefutedBy: (run) =>
    getElements(run).some((element) =>
      findConflicts(run, element).some(({ add, remove }) => {
        // Gossip that carries both a remove and a later add leaves no trace of the remove.
        if (element.updates.findLast(({ node }) => node === remove.node) !== remove) return false
        const last = element.changes.findLast(({ node }) => node === add.node)
        return last?.kind === 'learn' && last.id < (add.ack?.id ?? 0)
      }),
    ),
}

/** Pairs of an add and a remove in which neither could have observed the other. */
function findConflicts(run: Run, { updates }: ElementVerdict) {
  const canReach = getHappensBefore(run)
  return updates
    .flatMap((add) => updates.map((remove) => ({ add, remove })))
    .filter(({ add, remove }) => add.kind === 'add' && remove.kind === 'remove')
    .filter(({ add, remove }) => !canReach(add.arrival, remove.node, remove.arrival.id))
    .filter(({ add, remove }) => !canReach(remove.arrival, add.node, add.arrival.id))
}
