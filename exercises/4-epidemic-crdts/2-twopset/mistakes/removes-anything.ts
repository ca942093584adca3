import { formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { findInvalidRemoves, wasKnown, wasWritten } from '../checks/invalid-removes.ts'

export const removesAbsentElement: Mistake = {
  slug: 'removes-anything',
  title: 'Removing an absent element succeeds',
  cause: 'The node replies "remove_ok" whether or not the element is present.',
  fix: 'If the element is not currently in the set, throw node.error(20, "not in the set").',
  supersedes: ['removes-twice'],
  evidence(run) {
    // Skip elements written to other nodes: this node might have them but omit them from reads.
    const first = findInvalidRemoves(run, workload).find(
      (remove) => !wasKnown(run, workload, remove) && !wasWritten(run, workload, remove),
    )
    if (first === undefined) return undefined
    const { operation, value, arrival } = first
    return `${operation.node} never had ${formatValue(value)}, but acknowledged removing it at ${formatTime(arrival.at)}.`
  },
}
