import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { findInvalidRemoves, wasKnown, wasWritten } from '../checks/invalid-removes.ts'

export const removesAbsentElement: Mistake = {
  slug: 'removes-anything',
  title: 'Removing an absent element succeeds',
  cause: 'The node replies "remove_ok" whether or not the element is present.',
  fix: 'If the element is not currently in the set, throw node.error(20, "not in the set").',
  *evidence(run) {
    // Skip elements written to other nodes: this node might have them but omit them from reads.
    for (const remove of findInvalidRemoves(run, workload)) {
      if (wasKnown(run, workload, remove) || wasWritten(run, workload, remove)) continue
      const { operation, value, arrival } = remove
      yield cite(
        [operation],
        `${operation.node} never had ${formatValue(value)}, but acknowledged removing it at ${formatTime(arrival.at)}.`,
      )
    }
  },
}
