import { formatTime, formatValue, formatVector, getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, vectorsIn } from '../checks/wrong-vectors.ts'

export const keyedByNode: Mistake = {
  slug: 'keyed-by-node',
  title: 'Vectors count nodes, not clients',
  cause:
    'The entry that a write raises is that of the node. Two clients of one node share it, so what one writes blindly seems to build on what the other wrote.',
  fix: "Raise the entry of the client, which is the message's src: node.on('vv_write', (body, { src }) => …).",
  supersedes: [...consequencesOfWrongVectors, 'reused-dot', 'covers-unread'],
  /** A vector raised the entry of the node that took the write, and not that of the client who made it. */
  evidence(run) {
    const found = vectorsIn(run).find(({ operation: { node, client }, context, reportedVc }) => {
      if (reportedVc === undefined) return false
      const isRaised = getVectorEntry(reportedVc, node) > getVectorEntry(context, node)
      return isRaised && getVectorEntry(reportedVc, client) === getVectorEntry(context, client)
    })
    if (found?.reportedVc === undefined) return undefined
    const { operation, arrival, value, context, reportedVc } = found
    return `At ${formatTime(arrival.at)} ${operation.client} wrote ${formatValue(value)} at ${operation.node} with the context ${formatVector(context)}, and was answered ${formatVector(reportedVc)}: ${operation.node} counts there, and not ${operation.client}.`
  },
}
