import { formatAllOf, formatNumber, formatTime, formatValue, type Mistake } from '#checks'
import { report, requests } from '../bounds.ts'
import { type CostReport, costReports } from '../checks/cost-reports.ts'
import { leftOut } from './leaves-out-a-kind.ts'

export const constantReport: Mistake = {
  slug: 'constant-report',
  title: 'A number of the report never changes',
  cause:
    'The report tells a figure that was typed in, or worked out once, or that nothing ever adds to, such as one message for each other node and write, whatever is sent afterwards. A benchmark that does not count says what its author expected.',
  fix: 'Count: one more for each bench_write that comes, one more for each message that leaves; divide when asked.',
  /** A number that was the same in every report of every node, though by the trace it was different at several. */
  evidence(run) {
    const reports = costReports(run, report, requests)
    const field = fields.find((one) => isConstant(tellingOf(reports, one), one))
    if (field === undefined) return undefined
    // Who counts one kind of message alone may count as many for every write.
    if (field === 'msgs_per_write' && leftOut(run, reports) !== undefined) return undefined
    const telling = tellingOf(reports, field)
    const said = telling[0]?.said[field]
    const last = telling.findLast((one) => truth(one, field) !== said)
    if (last === undefined) return undefined
    const whose =
      telling.length === reports.length ? 'at every node and time' : 'of nodes that had taken writes'
    return `In ${formatAllOf(telling.length, 'report')} of this run, ${whose}, ${field} was ${formatValue(said)}. At ${formatTime(last.asked.at)}, at ${last.node}, the trace has ${formatNumber(truth(last, field))}.`
  },
}

const fields = ['total_gossip_msgs', 'total_writes', 'msgs_per_write'] as const

type Field = (typeof fields)[number]

/** A report may be old, which is another fault: so long it would not be. */
const spanMs = 1000

/** A ratio of 0 is right where nobody wrote, whatever is told elsewhere. */
function tellingOf(reports: readonly CostReport[], field: Field): CostReport[] {
  return reports.filter(({ counted }) => field !== 'msgs_per_write' || counted.least.total_writes > 0)
}

/** Told by enough reports, for enough different truths, that none was counted. */
function isConstant(telling: readonly CostReport[], field: Field): boolean {
  const truths = new Set(telling.map((one) => truth(one, field)))
  const told = new Set(telling.map(({ said }) => said[field]))
  const times = telling.map(({ asked }) => asked.at)
  return truths.size >= 3 && told.size === 1 && Math.max(...times) - Math.min(...times) >= spanMs
}

function truth({ counted: { least } }: CostReport, field: Field): number {
  if (field !== 'msgs_per_write') return least[field]
  return least.total_writes === 0 ? 0 : least.total_gossip_msgs / least.total_writes
}
