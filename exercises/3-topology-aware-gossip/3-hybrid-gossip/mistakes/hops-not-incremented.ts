import { cite, formatAllOf, type Mistake } from '#checks'
import {
  describeHopPattern,
  describeHopReport,
  findRouteReports,
  findWrongReport,
  isHopCountTooLow,
} from '../checks/route-reports.ts'

export const hopsNotIncremented: Mistake = {
  slug: 'hops-not-incremented',
  title: "The hop count isn't incremented",
  cause:
    "The node doesn't add 1 to the hop count, either when it forwards a value or when it reports the count.",
  fix: 'Add one to the hop count when forwarding, because the receiver is one hop farther from the origin.',
  *evidence(run, finding) {
    const reports = findRouteReports(run).filter(({ arrival }) => arrival.via === 'tree' && arrival.hops > 0)
    const wrong = findWrongReport(reports, finding)
    const pattern = describeHopPattern(reports)
    if (wrong === undefined || !isHopCountTooLow(wrong) || pattern === undefined) return
    yield cite(
      [wrong.arrival.delivery, wrong.operation],
      `${describeHopReport(wrong)} The count was ${pattern} in ${formatAllOf(reports.length, 'reply', 'replies')} about values from tree neighbors.`,
    )
  },
}
