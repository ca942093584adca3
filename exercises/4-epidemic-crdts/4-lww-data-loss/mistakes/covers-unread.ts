import { formatList, getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite } from '../checks/writes.ts'

export const dominatesUnreadVersions: Mistake = {
  slug: 'covers-unread',
  title: 'Write dominates versions its client never read',
  cause:
    "The new vector is built from the node's stored siblings instead of the context, as if the client had read every sibling.",
  fix: "Copy the context, then set the writing client's entry to its next counter value. Don't merge in the stored vectors.",
  supersedes: consequencesOfWrongVectors,
  evidence(run) {
    const writes = getVvModeWrites(run)
    for (const [index, write] of writes.entries()) {
      const { operation, key, context, reportedVc = {} } = write
      const earlierWrites = writes.slice(0, index).filter((other) => other.key === key)
      const unread = Object.keys(reportedVc).filter((client) => {
        const counter = getVectorEntry(reportedVc, client)
        return (
          client !== operation.client &&
          counter > getVectorEntry(context, client) &&
          earlierWrites.some(({ vc }) => getVectorEntry(vc, client) >= counter)
        )
      })
      if (unread.length > 0)
        return `${formatWrite(write)} The vector includes writes by ${formatList(unread)} that aren't in the context.`
    }
    return undefined
  },
}
