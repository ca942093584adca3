import { cite, type Mistake } from '#checks'
import { losesWholeKeys } from '../checks/convergence.ts'
import { isDeviation } from '../checks/model.ts'
import { formatVersions } from '../checks/writes.ts'
import { findConflicts, findFailingTransition } from './failure.ts'

export const dropsConcurrentOnExchange: Mistake = {
  slug: 'drops-concurrent-on-exchange',
  title: 'Merge drops concurrent versions',
  cause:
    "When the node merges a peer's versions, it loses concurrent versions that it should keep as siblings.",
  fix: 'Combine the local and incoming versions, then remove the dominated ones. The write handler can reuse this logic.',
  *evidence(run, finding) {
    const failing = findFailingTransition(run, finding)
    if (
      failing?.trigger.kind !== 'deliver' ||
      failing.isClientWrite ||
      failing.before.length === 0 ||
      failing.expected.length < 2
    )
      return
    const { trigger, node, after, expected } = failing
    const lost = expected.filter((write) => !after.includes(write))
    if (lost.length > 0)
      yield cite(
        [trigger],
        `After a message from ${trigger.src}, ${node} had ${formatVersions(after)} but not the concurrent ${formatVersions(lost)}.`,
      )
  },
  /** The bug isn't specific to merging siblings if client writes lose versions too, or if some merges keep both. */
  isRefutedBy: (run) =>
    losesWholeKeys(run) ||
    findConflicts(run).some((conflict) =>
      conflict.isClientWrite
        ? isDeviation(conflict)
        : conflict.before.some((write) => conflict.after.includes(write)) &&
          conflict.incoming.some((write) => conflict.after.includes(write)),
    ),
}
