import type { Micros } from '../cluster/event-queue.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Transitions } from './transitions.ts'

/** So long nobody needs to say anything more for it to be seen that all is well. */
const quiet: Micros = 1_000_000
/** Whoever sends more than this in a calm network does not come to rest; the simulator tells why. */
const mostEvents = 20_000
const mostDue = 500

/**
 * Lets a cluster go on by itself until the time is up or all is well: everybody was answered and shows the same, and after
 * every node has said one thing more, or all have kept silent, it is still so. What it is like then is for others to judge.
 */
export function runUntilSettled(from: ClusterState, moves: Transitions, end: Micros): ClusterState {
  let cluster = from
  let equal: { since: Micros; sent: readonly number[] } | undefined
  for (let events = 0; events < mostEvents && cluster.pending.length < mostDue; events++) {
    const next = moves.peekNext(cluster)
    if (next === undefined || next.at >= end || cluster.histories.some(({ effects }) => effects.hasFailed))
      break
    cluster = moves.advance(cluster, next)
    if (!isEqual(cluster)) equal = undefined
    else if (equal === undefined) equal = { since: cluster.now, sent: cluster.sentPerLink }
    else if (isStill(cluster, equal)) break
  }
  return cluster
}

function isEqual({ histories, requestTimes, repliedMask, partition, now }: ClusterState): boolean {
  const [first] = histories
  return (
    repliedMask === (1 << requestTimes.length) - 1 &&
    (partition === undefined || partition.until <= now) &&
    histories.every(({ effects }) => effects.visibleState === first?.effects.visibleState)
  )
}

function isStill(
  { now, sentPerLink, pending }: ClusterState,
  { since, sent: before }: { since: Micros; sent: readonly number[] },
): boolean {
  if (pending.some(({ kind }) => kind === 'message')) return false
  return (
    now > since + quiet ||
    sentPerLink.every((count, link) => count > (before[link] ?? 0) || before[link] === 0)
  )
}
