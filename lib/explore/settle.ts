import type { Micros } from '../sim/queue.ts'
import type { Cluster } from './cluster.ts'
import type { Moves } from './moves.ts'

/** So long nobody needs to say anything more for it to be seen that all is well. */
const quiet: Micros = 1_000_000
/** Whoever sends more than this in a calm network does not come to rest; the simulator tells why. */
const mostEvents = 20_000
const mostDue = 500

/**
 * Lets a cluster go on by itself until the time is up or all is well: everybody was answered and shows the same, and after
 * every node has said one thing more, or all have kept silent, it is still so. What it is like then is for others to judge.
 */
export function settle(from: Cluster, moves: Moves, end: Micros): Cluster {
  let cluster = from
  let equal: { since: Micros; sent: readonly number[] } | undefined
  for (let events = 0; events < mostEvents && cluster.due.length < mostDue; events++) {
    const next = moves.upcoming(cluster)
    if (next === undefined || next.at >= end || cluster.histories.some(({ outcome }) => outcome.isOver)) break
    cluster = moves.pass(cluster, next)
    if (!isEqual(cluster)) equal = undefined
    else if (equal === undefined) equal = { since: cluster.now, sent: cluster.sent }
    else if (isStill(cluster, equal)) break
  }
  return cluster
}

function isEqual({ histories, askedAt, answered, cut, now }: Cluster): boolean {
  const [first] = histories
  return (
    answered === (1 << askedAt.length) - 1 &&
    (cut === undefined || cut.until <= now) &&
    histories.every(({ outcome }) => outcome.shown === first?.outcome.shown)
  )
}

function isStill(
  { now, sent, due }: Cluster,
  { since, sent: before }: { since: Micros; sent: readonly number[] },
): boolean {
  if (due.some(({ kind }) => kind === 'message')) return false
  return now > since + quiet || sent.every((count, link) => count > (before[link] ?? 0) || before[link] === 0)
}
