import {
  describeStoreChange,
  dominates,
  findTriggeringSender,
  formatTime,
  getStoreHistory,
  type Mistake,
  type Run,
} from '#checks'
import { isClient } from '#trace'
import { findFinalReads, losesWholeKeys } from '../checks/convergence.ts'
import { findDroppedVersions } from '../checks/dropped-versions.ts'
import { formatRead } from '../checks/reads.ts'
import { findInvisibleWrites } from '../checks/visibility.ts'
import { findMessagesWithWrite, formatVersion, formatVersions, isLost, isLwwMode } from '../checks/writes.ts'

export const dropsConcurrentOnExchange: Mistake = {
  slug: 'drops-concurrent-on-exchange',
  title: 'Merge drops concurrent versions',
  cause:
    "When the node merges a peer's versions, it loses concurrent versions that it should keep as siblings.",
  fix: 'Combine the local and incoming versions, then remove the dominated ones. The write handler can reuse this logic.',
  evidence(run) {
    if (isLwwMode(run) || losesVersionsOnWrite(run)) return undefined
    return detectDiscardedSibling(run) ?? detectRejectedSibling(run)
  },
  isRefutedBy: (run) => losesVersionsOnWrite(run) || losesWholeKeys(run),
}

/** If client writes lose versions too, the bug isn't specific to merging. */
function losesVersionsOnWrite(run: Run): boolean {
  if (isLwwMode(run)) return false
  return (
    findDroppedVersions(run).some(({ event }) => isClient(findTriggeringSender(run, event) ?? '')) ||
    findInvisibleWrites(run).length > 0
  )
}

function detectDiscardedSibling(run: Run): string | undefined {
  const dropped = findDroppedVersions(run).find(({ event }) => findTriggeringSender(run, event) !== undefined)
  if (dropped === undefined) return undefined
  const { event, write, remaining } = dropped
  return `At ${formatTime(event.at)}, ${describeStoreChange(run, event).text} It kept ${formatVersions(remaining)}, so nothing dominated ${formatVersion(write)}.`
}

/** A node received a version concurrent with its own, but never stored it. */
function detectRejectedSibling(run: Run): string | undefined {
  for (const { read, expected } of findFinalReads(run, 0)) {
    const { node, received, versions = [], conflict } = read
    // A conflict with a single version suggests that the sibling is stored but not returned.
    if (versions.length === 1 && conflict === true) continue
    for (const write of expected) {
      const isConcurrent = isLost(write, versions) && versions.some(({ vc }) => !dominates(write.vc, vc))
      if (!isConcurrent || write.reportedVc === undefined || getStoreHistory(run).everStored(node, write))
        continue
      const delivery = findMessagesWithWrite(run, write, node)
        .flatMap(({ deliveries }) => deliveries)
        .find(({ id }) => id < received.id)
      if (delivery !== undefined)
        return `At ${formatTime(delivery.at)}, ${node} received the concurrent version ${formatVersion(write)} from ${delivery.src}, but never stored it. ${formatRead(read)}`
    }
  }
  return undefined
}
