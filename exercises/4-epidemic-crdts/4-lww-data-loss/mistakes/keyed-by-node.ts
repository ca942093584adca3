import { getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite } from '../checks/writes.ts'

export const keyedByNode: Mistake = {
  slug: 'keyed-by-node',
  title: 'Vectors keyed by node instead of client',
  cause:
    "On each write, the node increments the vector entry for itself instead of the one for the client. All clients of that node share the entry, so one client's blind write appears to dominate another's.",
  fix: "Increment the entry for the client, which is the message's src: node.on('vv_write', (body, { src }) => …).",
  supersedes: [...consequencesOfWrongVectors, 'reused-dot', 'covers-unread'],
  evidence(run) {
    const write = getVvModeWrites(run).find(({ operation: { node, client }, context, reportedVc }) => {
      if (reportedVc === undefined) return false
      const incrementsNode = getVectorEntry(reportedVc, node) > getVectorEntry(context, node)
      return incrementsNode && getVectorEntry(reportedVc, client) === getVectorEntry(context, client)
    })
    if (write === undefined) return undefined
    return `${formatWrite(write)} The vector increments ${write.node} instead of ${write.operation.client}.`
  },
}
