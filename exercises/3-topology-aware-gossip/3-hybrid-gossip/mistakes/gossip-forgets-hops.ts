import { cite, findFirstArrivals, formatAllOf, getPropagationPath, type Mistake } from '#checks'
import {
  describeHopPattern,
  describeHopReport,
  findRouteReports,
  findWrongReport,
  isHopCountTooLow,
} from '../checks/route-reports.ts'

export const gossipLosesHopCount: Mistake = {
  slug: 'gossip-forgets-hops',
  title: 'Gossip loses the hop count',
  cause:
    "When a value arrives by gossip, the node either records a constant hop count or copies the sender's count. The count should cover the whole path from the origin.",
  fix: "Include each value's hop count in the gossip message. The receiver should add 1 to that count.",
  *evidence(run, finding) {
    const reports = findRouteReports(run)
    const wrong = findWrongReport(reports, finding)
    if (wrong?.arrival.via !== 'gossip' || !isHopCountTooLow(wrong)) return
    // Later hops inherit a wrong count, so compare only paths with no gossip before the last hop.
    const direct = reports.filter(({ arrival }) =>
      getPropagationPath(findFirstArrivals(run), arrival)
        .slice(0, -1)
        .every(({ via }) => via === 'tree'),
    )
    const tree = direct.filter(({ arrival }) => arrival.via === 'tree' && arrival.hops > 0)
    if (tree.length === 0 || tree.some(({ arrival, hops }) => hops !== arrival.hops)) return
    const gossip = direct.filter(({ arrival }) => arrival.via === 'gossip')
    const pattern = describeHopPattern(gossip)
    if (pattern === undefined) return
    yield cite(
      [wrong.arrival.delivery, wrong.operation],
      `${describeHopReport(wrong)} The count was correct on the tree, but ${pattern} in ${formatAllOf(gossip.length, 'reply', 'replies')} about a value's first gossip hop.`,
    )
  },
}
