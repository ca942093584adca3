import { formatNumber, formatTime, type Mistake } from '#checks'
import { report, requests } from '../bounds.ts'
import { costReports } from '../checks/cost-reports.ts'
import { otherMessageCounts, toldInstead } from '../checks/reported-counts.ts'

export const missesRetries: Mistake = {
  slug: 'misses-retries',
  title: 'What is sent again is not counted',
  cause:
    'A message is counted once, before the first try; when it is lost and goes out again, nothing is added. Under loss the store then looks cheaper than it is.',
  fix: 'Count at the very place where node.send or node.rpc is called, inside the loop that tries again.',
  supersedes: ['constant-report'],
  /** Every `total_gossip_msgs` of the run leaves out what was sent again: the same content to the same node. */
  evidence(run) {
    const once = otherMessageCounts.withoutRepeats(run)
    const clearest = toldInstead(costReports(run, report, requests), 'total_gossip_msgs', once)
    if (clearest === undefined) return undefined
    const { node, asked, told, truth } = clearest
    return `By ${formatTime(asked.at)} ${node} had sent other nodes ${formatNumber(truth)} messages, answers left out. Of these ${formatNumber(truth - told)} repeated an earlier one, with the same content to the same node. Its total_gossip_msgs was ${formatNumber(told)}: that is without the repeats; so it was in every report.`
  },
}
