import {
  type FirstArrival,
  findFirstArrivals,
  formatAllOf,
  getPropagationPath,
  type Mistake,
  type Run,
} from '#checks'
import { describeHopReport, findHopReports } from '../checks/hop-reports.ts'

export const gossipLosesHopCount: Mistake = {
  slug: 'gossip-forgets-hops',
  title: 'Gossip loses the hop count',
  cause:
    "When a value arrives by gossip, the node either records a constant hop count or copies the sender's count. The count should cover the whole path from the origin.",
  fix: "Include each value's hop count in the gossip message. The receiver should add 1 to that count.",
  /** Hop counts are correct for tree deliveries, but constant or one too low for gossip deliveries. */
  evidence(run) {
    const reports = findHopReports(run)
    const tree = reports.filter(({ arrival }) => arrival.via === 'tree')
    const gossip = reports.filter(({ arrival }) => arrival.via === 'gossip')
    const mismatch = gossip.find(({ arrival, hops }) => hops !== arrival.hops)
    if (mismatch === undefined || tree.length === 0) return undefined
    // A tree delivery downstream of a gossip delivery inherits the wrong count.
    if (tree.some(({ arrival, hops }) => hops !== arrival.hops && isTreeOnlyPath(run, arrival)))
      return undefined
    const isConstant = gossip.every(({ hops }) => hops === mismatch.hops)
    const isOffByOne = gossip.every(({ arrival, hops }) => hops === arrival.hops - 1)
    if (!isConstant && !isOffByOne) return undefined
    return `${describeHopReport(mismatch)} The count is ${isConstant ? mismatch.hops : 'one too low'} in ${formatAllOf(gossip.length, 'reply', 'replies')} about gossiped values, but correct for tree deliveries.`
  },
}

function isTreeOnlyPath(run: Run, arrival: FirstArrival): boolean {
  return getPropagationPath(findFirstArrivals(run), arrival).every(({ via }) => via === 'tree')
}
