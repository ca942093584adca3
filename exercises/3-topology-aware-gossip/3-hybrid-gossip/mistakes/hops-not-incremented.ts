import { formatAllOf, type Mistake } from '#checks'
import { describeHopReport, findHopReports } from '../checks/hop-reports.ts'

export const hopsNotIncremented: Mistake = {
  slug: 'hops-not-incremented',
  title: "The hop count isn't incremented",
  cause:
    "The node doesn't add 1 to the hop count, either when it forwards a value or when it reports the count.",
  fix: 'Add one to the hop count when forwarding, because the receiver is one hop farther from the origin.',
  supersedes: ['gossip-forgets-hops'],
  evidence(run) {
    const reports = findHopReports(run)
    const mismatch = reports.find(({ arrival, hops }) => hops !== arrival.hops)
    if (mismatch === undefined) return undefined
    const isConstant =
      reports.every(({ hops }) => hops === mismatch.hops) && reports.some(({ arrival }) => arrival.hops > 1)
    const isOffByOne = reports.every(({ arrival, hops }) => hops === arrival.hops - 1)
    if (!isConstant && !isOffByOne) return undefined
    return `${describeHopReport(mismatch)} The count is ${isConstant ? mismatch.hops : 'one too low'} in ${formatAllOf(reports.length, 'reply', 'replies')} about values from other nodes.`
  },
}
