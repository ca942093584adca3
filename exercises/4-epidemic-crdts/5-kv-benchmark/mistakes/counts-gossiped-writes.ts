import { cite, formatValue, getStoreHistory, type Mistake, pluralize } from '#checks'
import type { TracePoint } from '#trace'
import { getReports, toReason } from '../checks/cost-reports.ts'
import { findWrite, getWrites } from '../checks/writes.ts'

export const countsGossipedWrites: Mistake = {
  slug: 'counts-gossiped-writes',
  title: 'Replicated writes counted as client writes',
  cause:
    'The node wrongly increments its write counter when a write arrives by gossip. The cluster then counts each write at least once per replica, which understates the cost per write.',
  fix: 'Increment total_writes only when a client sends bench_write. Replicate writes with a different message type.',
  /** Every report counts at least the client writes plus the replicated ones. */
  *evidence(run, finding) {
    const countReplicated = ({ node, received }: { node: string; received: TracePoint }) =>
      getStoreHistory(run)
        .allSpans.filter(({ startEvent }) => startEvent.node === node && startEvent.id < received.id)
        .filter((span) => findWrite(run, span)?.node !== node).length
    const reports = getReports(run)
    const excess = reports.map(({ reported, min }) => Number(reported.total_writes) - min.total_writes)
    if (!excess.some((count) => count > 0)) return
    if (reports.some((report, index) => Number(excess[index]) < countReplicated(report))) return
    // One counter often serves as both total_writes and write_id.
    const field = finding?.reason === 'wrong-write-id' ? 'write_id' : 'total_writes'
    if (finding && finding.reason !== toReason(field)) return
    for (const request of field === 'write_id' ? getWrites(run) : reports) {
      const { operation, node } = request
      const count = countReplicated(request)
      if (count === 0 || (finding && finding.at !== operation.invokedAt)) continue
      yield cite(
        [operation],
        `${node} had stored ${pluralize(count, 'write')} from other nodes when it replied ${field}: ${formatValue(operation.reply?.body[field])}. Reports in this run counted too many writes.`,
      )
    }
  },
}
