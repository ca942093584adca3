import { formatList, formatTime, formatValue, type Mistake, runEndTime } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import { findDirectSends, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'

export const onePendingValuePerNeighbor: Mistake = {
  slug: 'one-wait-per-neighbour',
  title: 'Only one pending value per neighbor',
  cause:
    'The node tracks just one pending ack per neighbor. Sending a new value overwrites that entry, so the node never notices if the earlier ack is missing.',
  fix: "Track a pending ack for each (value, neighbor) pair. For example, map each value to the neighbors that haven't acked it.",
  supersedes: ['counts-neighbours', 'timeout-never-fires'],
  /** Two values were pending for the same neighbor, and only the later one triggered a fallback. */
  evidence(run) {
    const { waits, direct } = getTreeTraffic(run)
    const timeouts = waits.filter((wait) => wait.ack === undefined && isTimedOut(wait, runEndTime(run)))
    const getFallbackTargets = (from: string, key: string) =>
      findDirectSends(direct, from, key).map(({ dest }) => dest)
    for (const earlier of timeouts) {
      const { node, neighbor, value, key, send, timeoutAt } = earlier
      if (getFallbackTargets(node, key).length > 0 || !run.index.liveNodes.has(node)) continue
      // A collision between 1 and "1" is diagnosed separately.
      if (waits.some((other) => other.key !== key && String(other.value) === String(value))) continue
      const holders = run.index.replicaState.get(key)?.holders
      for (const later of timeouts) {
        const isNext = later.node === node && later.neighbor === neighbor && later.send.id > send.id
        if (!isNext || later.send.at >= timeoutAt) continue
        const missing = getFallbackTargets(node, later.key).filter(
          (to) => to !== neighbor && holders?.has(to) !== true,
        )
        if (missing.length === 0) continue
        return `${node} sent ${neighbor} ${formatValue(value)} at ${formatTime(send.at)} and ${formatValue(later.value)} at ${formatTime(later.send.at)}, and neither was acked. It sent the second directly to ${formatList(missing)}, but never fell back for the first.`
      }
    }
    return undefined
  },
  /** With this bug, `pending` can't exceed the neighbor count, and overlapping waits can't both trigger a fallback. */
  isRefutedBy(run) {
    const { waits, direct } = getTreeTraffic(run)
    const getAwaitedNeighbors = (node: string) =>
      new Set(waits.filter((wait) => wait.node === node).map((wait) => wait.neighbor))
    if (
      findCounterReplies(run, 'check_acks').some(
        ({ node, body }) => Number(body.pending) > getAwaitedNeighbors(node).size,
      )
    )
      return true
    const withFallback = waits.filter(
      ({ node, key, ack }) => ack === undefined && findDirectSends(direct, node, key).length > 0,
    )
    return (
      run.trace.plan.nodes.length === 2 &&
      withFallback.some((earlier) =>
        withFallback.some(({ send }) => send.id > earlier.send.id && send.at < earlier.timeoutAt),
      )
    )
  },
}
