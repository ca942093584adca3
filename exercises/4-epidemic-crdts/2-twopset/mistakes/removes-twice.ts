import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { findInvalidRemoves, wasKnown } from '../checks/invalid-removes.ts'

export const removesTwice: Mistake = {
  slug: 'removes-twice',
  title: 'Removing an element twice succeeds',
  cause: 'The "remove" handler checks whether the element was ever added, not whether it is still present.',
  fix: "An element is present if it's in the add set and not in the remove set. Use that test in both read and remove.",
  *evidence(run) {
    for (const { operation, value, arrival } of findInvalidRemoves(run, workload))
      yield cite(
        [operation],
        `${operation.node} no longer had ${formatValue(value)}, but acknowledged removing it at ${formatTime(arrival.at)}. It never did that for an unknown element.`,
      )
  },
  isRefutedBy: (run) => findInvalidRemoves(run, workload).some((remove) => !wasKnown(run, workload, remove)),
}
