import { cite, dominates, formatList, getVectorEntry, type Mistake, mergeVectors } from '#checks'
import { getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite } from '../checks/writes.ts'
import { findWrongVector } from './failure.ts'

export const dominatesUnreadVersions: Mistake = {
  slug: 'covers-unread',
  title: 'Write dominates versions its client never read',
  cause:
    "The new vector is built from the node's stored siblings or counters instead of the context alone, as if the client had read every sibling.",
  fix: "Copy the context, then set the writing client's entry to its next counter value. Don't merge in the stored vectors.",
  *evidence(run, finding) {
    const write = findWrongVector(run, finding)
    if (write === undefined) return
    const { operation, key, vc, reportedVc, received } = write
    const known = getVvModeWrites(run).filter(
      (other) => other.key === key && other.received.id <= received.id,
    )
    // The extra entries must come from earlier writes to this key.
    if (!dominates(mergeVectors(known.map((other) => other.vc)), reportedVc)) return
    const unread = Object.keys(reportedVc).filter(
      (client) => getVectorEntry(reportedVc, client) > getVectorEntry(vc, client),
    )
    if (unread.length > 0)
      yield cite(
        [operation],
        `${formatWrite(write)} The vector includes writes by ${formatList(unread)} that aren't in the context.`,
      )
  },
}
