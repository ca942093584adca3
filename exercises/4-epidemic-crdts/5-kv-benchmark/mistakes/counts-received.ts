import { formatNumber, formatTime, type Mistake } from '#checks'
import { report, requests } from '../bounds.ts'
import { costReports } from '../checks/cost-reports.ts'
import { otherMessageCounts, toldInstead } from '../checks/reported-counts.ts'

export const countsReceived: Mistake = {
  slug: 'counts-received',
  title: 'Messages that came are counted',
  cause:
    'total_gossip_msgs goes up in the handler of the gossip. Under loss fewer come than were sent, and it was the sending that cost.',
  fix: 'Count where messages leave, at node.send and node.rpc, and not where they arrive.',
  /** Every `total_gossip_msgs` of the run counts what came from other nodes, alone or besides what was sent. */
  evidence(run) {
    const reports = costReports(run, report, requests)
    const received = otherMessageCounts.received(run)
    const instead = toldInstead(reports, 'total_gossip_msgs', received)
    const both = reports.every(({ node, asked, answered, said, counted }) => {
      const told = Number(said.total_gossip_msgs)
      const least = counted.least.total_gossip_msgs + received(node, asked.id)
      return told >= least && told <= counted.most.total_gossip_msgs + received(node, answered.id)
    })
    const report_ =
      instead ?? (both ? reports.find(({ node, asked }) => received(node, asked.id) > 0) : undefined)
    if (report_ === undefined) return undefined
    const { node, asked, said, counted } = report_
    return `By ${formatTime(asked.at)} ${node} had sent other nodes ${formatNumber(counted.least.total_gossip_msgs)} messages and received ${formatNumber(received(node, asked.id))}, answers left out. Its total_gossip_msgs was ${formatNumber(Number(said.total_gossip_msgs))}: what it received counts ${instead === undefined ? 'as well' : 'instead'}; so it was in every report.`
  },
}
