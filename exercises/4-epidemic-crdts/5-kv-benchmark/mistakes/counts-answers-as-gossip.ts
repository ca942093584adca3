import { formatNumber, formatTime, type Mistake } from '#checks'
import { report, requests } from '../bounds.ts'
import { costReports } from '../checks/cost-reports.ts'
import { otherMessageCounts, toldInstead } from '../checks/reported-counts.ts'

export const countsAnswersAsGossip: Mistake = {
  slug: 'counts-answers-as-gossip',
  title: 'Answers count as messages',
  cause:
    'total_gossip_msgs goes up for answers as well: what a handler returns for another node’s request, or sends with node.reply.',
  fix: 'Count at node.send and node.rpc only. An answer has an in_reply_to, and is not asked for here.',
  supersedes: ['counts-received'],
  /** Every `total_gossip_msgs` of the run is that of all messages to other nodes, answers among them. */
  evidence(run) {
    const all = otherMessageCounts.all(run)
    const clearest = toldInstead(costReports(run, report, requests), 'total_gossip_msgs', all)
    if (clearest === undefined) return undefined
    const { node, asked, told, truth } = clearest
    return `By ${formatTime(asked.at)} ${node} had sent other nodes ${formatNumber(told)} messages, of which ${formatNumber(told - truth)} were answers (they had an in_reply_to). Its total_gossip_msgs was ${formatNumber(told)}: the answers count as well; so it was in every report.`
  },
}
