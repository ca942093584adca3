import { cite, formatValue, type Mistake } from '#checks'
import { getReports } from '../checks/cost-reports.ts'
import { findWrongReport } from '../checks/miscounts.ts'

export const constantReport: Mistake = {
  slug: 'constant-report',
  title: 'Message count ignores the actual traffic',
  cause:
    'The node reports a fixed number of messages, or a fixed number per write. It either assumes what a write costs, or misses the messages that it sends later, such as periodic gossip, acks and retries.',
  fix: 'Route every node.send and node.rpc call through one function that increments the counter.',
  *evidence(run, finding) {
    const wrong = findWrongReport(run, 'total_gossip_msgs', finding)
    if (wrong === undefined) return
    for (const field of ['total_gossip_msgs', 'msgs_per_write']) {
      // Even a hard-coded ratio may special-case a node without writes.
      const reports = getReports(run).filter(({ min }) => field !== 'msgs_per_write' || min.total_writes > 0)
      const trueCounts = new Set(reports.map(({ min }) => min.total_gossip_msgs))
      const times = reports.map(({ received }) => received.at)
      if (trueCounts.size < 3 || Math.max(...times) - Math.min(...times) < minPeriodMs) continue
      if (reports.some(({ reported }) => reported[field] !== wrong.reported[field])) continue
      yield cite(
        [wrong.operation],
        `${wrong.node} reported ${field}: ${formatValue(wrong.reported[field])}. So did ${reports.length - 1} other reports, although the true message counts varied.`,
      )
    }
  },
}

/** Over a shorter period, the metric could be cached rather than constant. */
const minPeriodMs = 1000
