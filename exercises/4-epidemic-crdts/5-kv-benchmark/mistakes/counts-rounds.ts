import { formatNumber, formatTime, type Mistake } from '#checks'
import { report, requests } from '../bounds.ts'
import { costReports } from '../checks/cost-reports.ts'
import { otherMessageCounts, toldInstead } from '../checks/reported-counts.ts'

export const countsRounds: Mistake = {
  slug: 'counts-rounds',
  title: 'A round to several nodes counts as one message',
  cause: 'total_gossip_msgs goes up once a round, or once a write, however many nodes are told.',
  fix: 'Count inside the loop over the nodes that are told: one for each.',
  supersedes: ['constant-report'],
  /** Every `total_gossip_msgs` of the run counts once what left together, to however many nodes. */
  evidence(run) {
    const steps = otherMessageCounts.steps(run)
    const clearest = toldInstead(costReports(run, report, requests), 'total_gossip_msgs', steps)
    if (clearest === undefined) return undefined
    const { node, asked, told, truth } = clearest
    return `By ${formatTime(asked.at)} ${node} had sent other nodes ${formatNumber(truth)} messages, answers left out, at ${formatNumber(told)} moments: often several at once. Its total_gossip_msgs was ${formatNumber(told)}; so it was in every report.`
  },
}
