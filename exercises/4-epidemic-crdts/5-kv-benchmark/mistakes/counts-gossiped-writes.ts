import { getStoreHistory, type Mistake, observed, pluralize } from '#checks'
import { type CostReport, getReports } from '../checks/cost-reports.ts'
import { findWrite } from '../checks/writes.ts'

export const countsGossipedWrites: Mistake = {
  slug: 'counts-gossiped-writes',
  title: 'Replicated writes counted as client writes',
  cause:
    'The node wrongly increments its write counter when a write arrives by gossip. The cluster then counts each write at least once per replica, which understates the cost per write.',
  fix: 'Increment total_writes only when a client sends bench_write. Replicate writes with a different message type.',
  /** Every report counts at least the client writes plus the replicated ones. */
  *evidence(run, finding) {
    const countReplicated = ({ node, received }: CostReport) =>
      getStoreHistory(run).allSpans.filter(
        (span) =>
          span.startEvent.node === node &&
          span.startEvent.id < received.id &&
          findWrite(run, span)?.node !== node,
      ).length
    const fits = (report: CostReport) =>
      Number(report.reported.total_writes) >= report.min.total_writes + countReplicated(report)
    // One counter often serves as both total_writes and write_id.
    if (finding && !['wrong-total-writes', 'wrong-write-id'].includes(finding.reason)) return
    if (!getReports(run).every(fits)) return
    for (const wrong of getReports(run).filter((report) => countReplicated(report) > 0))
      yield observed(
        [wrong.operation],
        `${wrong.node} reported total_writes: ${wrong.reported.total_writes} after ${pluralize(wrong.min.total_writes, 'client write')} and ${pluralize(countReplicated(wrong), 'write')} from other nodes.`,
      )
  },
}
