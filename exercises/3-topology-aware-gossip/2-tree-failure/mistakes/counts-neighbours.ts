import { cite, formatList, type Mistake } from '#checks'
import { pollIntervalMs } from '../bounds.ts'
import { findWrongReply } from '../checks/ack-counts.ts'
import { getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const countsNeighbors: Mistake = {
  slug: 'counts-neighbours',
  title: 'total_failures counts neighbors, not values',
  cause:
    'The node counts unresponsive neighbors instead of timeouts. If one neighbor fails to ack several values, the count is too low.',
  fix: 'Count every (value, neighbor) pair that times out.',
  *evidence(run, finding) {
    const reply = findWrongReply(run, finding, 'total_failures')
    if (reply === undefined) return
    const { node, at, body, operation } = reply
    const findTimeouts = (until: number) =>
      getTreeTraffic(run).waits.filter((wait) => wait.node === node && isTimedOut(wait, until))
    const findSilent = (until: number) => [...new Set(findTimeouts(until).map(({ neighbor }) => neighbor))]
    // A counter that merely lags or gets reset wouldn't keep matching the number of silent neighbors.
    const last = findCounterReplies(run, 'failure_stats').findLast((stats) => stats.node === node) ?? reply
    if (
      last.at - at < 1000 ||
      [reply, last].some((stats) => stats.body.total_failures !== findSilent(stats.at).length)
    )
      return
    // A node that counts once per call would also report 1 for timeouts that one call found together.
    const times = findTimeouts(last.at).map(({ timeoutAt }) => timeoutAt)
    if (Math.max(...times) - Math.min(...times) < pollIntervalMs) return
    yield cite(
      [operation],
      `${node} had ${findTimeouts(at).length} timeouts, all from ${formatList(findSilent(at))}. It reported total_failures: ${body.total_failures}, the number of silent neighbors.`,
    )
  },
}
