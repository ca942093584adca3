import { cite, getVectorEntry, type Mistake } from '#checks'
import { formatWrite } from '../checks/writes.ts'
import { findWrongVector } from './failure.ts'

export const keyedByNode: Mistake = {
  slug: 'keyed-by-node',
  title: 'Vectors keyed by node instead of client',
  cause:
    "On each write, the node increments the vector entry for itself instead of the one for the client. All clients of that node share the entry, so one client's blind write appears to dominate another's.",
  fix: "Increment the entry for the client, which is the message's src: node.on('vv_write', (body, { src }) => …).",
  *evidence(run, finding) {
    const write = findWrongVector(run, finding)
    if (write === undefined) return
    const { operation, node, context, reportedVc } = write
    if (
      getVectorEntry(reportedVc, node) > 0 &&
      getVectorEntry(reportedVc, operation.client) === getVectorEntry(context, operation.client)
    )
      yield cite(
        [operation],
        `${formatWrite(write)} The vector counts ${node} instead of ${operation.client}.`,
      )
  },
}
