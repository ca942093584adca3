import { formatNumber, formatTime, formatType, type Mistake, type Run } from '#checks'
import { report, requests } from '../bounds.ts'
import { type CostReport, costReports } from '../checks/cost-reports.ts'
import { otherMessageCounts, toldInstead } from '../checks/reported-counts.ts'

export const leavesOutAKind: Mistake = {
  slug: 'leaves-out-a-kind',
  title: 'One kind of message is not counted',
  cause:
    'total_gossip_msgs goes up where some messages leave and not where others do. What asks for news, or confirms it in a message of its own, costs as much as what brings it.',
  fix: 'Let one function count and send whatever goes to another node and is no answer, and call node.send and node.rpc nowhere else.',
  /** Every `total_gossip_msgs` of the run leaves out the messages of one type, and is no mere multiple of the writes. */
  evidence(run) {
    const reports = costReports(run, report, requests)
    const left = leftOut(run, reports)
    const ratios = new Set(
      reports.flatMap(({ said }) => (said.total_writes === 0 ? [] : [said.msgs_per_write])),
    )
    if (left === undefined || ratios.size < 2) return undefined
    const { type, clearest } = left
    const { node, asked, told, truth } = clearest
    return `By ${formatTime(asked.at)} ${node} had sent other nodes ${formatNumber(truth)} messages, answers left out, of which ${formatNumber(truth - told)} were ${formatType(type)} each. Its total_gossip_msgs was ${formatNumber(told)}: that is without these; so it was in every report.`
  },
}

/** The type of message that was not counted, if reports are as wrong as that makes them. */
export function leftOut(run: Run, reports: readonly CostReport[]) {
  // Who counts nothing leaves out every kind.
  if (reports.every(({ said }) => said.total_gossip_msgs === 0)) return undefined
  for (const { type, count } of otherMessageCounts.withoutOneType(run)) {
    const clearest = toldInstead(reports, 'total_gossip_msgs', count)
    if (clearest !== undefined) return { type, clearest }
  }
  return undefined
}
