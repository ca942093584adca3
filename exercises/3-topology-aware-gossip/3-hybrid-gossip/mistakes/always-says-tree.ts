import { cite, formatAllOf, formatType, formatValue, type Mistake, treeMessageType } from '#checks'
import { findRouteReports, findWrongReport } from '../checks/route-reports.ts'

export const alwaysReportsTree: Mistake = {
  slug: 'always-says-tree',
  title: 'delivered_via is always "tree"',
  cause: 'Nodes don\'t record how a value arrived, or record "tree" in both handlers.',
  fix: 'Record how each value arrived. If a peer\'s message isn\'t a "tree_broadcast", record the route as "gossip".',
  *evidence(run, finding) {
    const reports = findRouteReports(run)
    const wrong = findWrongReport(reports, finding)
    if (wrong?.arrival.via !== 'gossip' || reports.some(({ via }) => via !== 'tree')) return
    // If no value arrived in a tree message, the bug may be the message type instead.
    if (!reports.some(({ arrival }) => arrival.type === treeMessageType)) return
    const { node, value, type, delivery } = wrong.arrival
    yield cite(
      [delivery, wrong.operation],
      `${node} first received ${formatValue(value)} in ${formatType(type)}, but the route was "tree" in ${formatAllOf(reports.length, 'reply', 'replies')} to "delivery_info".`,
    )
  },
  isRefutedBy: (run) => findRouteReports(run).some(({ via }) => via === 'gossip'),
}
