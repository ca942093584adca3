import { formatAllOf, formatNumber, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { type CostReport, getReports } from '../checks/cost-reports.ts'
import { detectUncountedType } from './leaves-out-a-kind.ts'

export const constantReport: Mistake = {
  slug: 'constant-report',
  title: 'Reported metric never changes',
  cause:
    'The node reports a fixed value for a metric instead of measuring it. For example, it may assume that every write costs one message per peer.',
  fix: 'Count bench_write requests and sent messages. Compute the ratio from the current counts for each report.',
  evidence(run) {
    const field = fields.find((candidate) => isConstant(selectReports(run, candidate), candidate))
    if (field === undefined) return undefined
    // Counting only some message types can also produce a constant ratio.
    if (field === 'msgs_per_write' && detectUncountedType(run) !== undefined) return undefined
    const reports = selectReports(run, field)
    const wrong = reports.findLast((report) => getTrueValue(report, field) !== report.reported[field])
    if (wrong === undefined) return undefined
    const scope = field === 'msgs_per_write' ? ' from nodes with writes' : ''
    return `${field} was ${formatValue(wrong.reported[field])} in ${formatAllOf(reports.length, 'report')}${scope}. At ${formatTime(wrong.received.at)}, the true value on ${wrong.node} was ${formatNumber(getTrueValue(wrong, field))}.`
  },
}

const fields = ['total_gossip_msgs', 'total_writes', 'msgs_per_write'] as const

type Field = (typeof fields)[number]

/** Over a shorter period, the metric could be cached rather than constant. */
const minPeriodMs = 1000

/** Ignores the ratio on nodes without writes, where even a hard-coded report may special-case 0. */
function selectReports(run: Run, field: Field): CostReport[] {
  return getReports(run).filter(({ min }) => field !== 'msgs_per_write' || min.total_writes > 0)
}

function isConstant(reports: CostReport[], field: Field): boolean {
  const trueValues = new Set(reports.map((report) => getTrueValue(report, field)))
  const reportedValues = new Set(reports.map(({ reported }) => reported[field]))
  const times = reports.map(({ received }) => received.at)
  return (
    trueValues.size >= 3 &&
    reportedValues.size === 1 &&
    Math.max(...times) - Math.min(...times) >= minPeriodMs
  )
}

function getTrueValue({ min }: CostReport, field: Field): number {
  return field === 'msgs_per_write' ? min.total_gossip_msgs / min.total_writes : min[field]
}
