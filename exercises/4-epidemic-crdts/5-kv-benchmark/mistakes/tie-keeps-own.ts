import { cite, formatKeyValue, formatTime, getStoreHistory, hasDiverged, type Mistake } from '#checks'
import type { StoreWrite } from '#trace'
import { getWrites, wasDelivered } from '../checks/writes.ts'

export const noTieBreaker: Mistake = {
  slug: 'tie-keeps-own',
  title: 'No tie-breaker for equal timestamps',
  cause:
    'The comparison has no tie-breaker. When two timestamps are equal, each node permanently keeps the write that it saw first. Ties are common with millisecond clocks.',
  fix: 'Break ties by node ID, and then by a per-node sequence number.',
  needsExactTiming: true,
  *evidence(run) {
    const history = getStoreHistory(run)
    const ties = findTies(getWrites(run))
    // If a key without ties diverged too, the bug is elsewhere.
    const untiedKeys = history.observedKeys.filter((key) => !ties.some(([write]) => write.key === key))
    if (untiedKeys.some((key) => hasDiverged(run, key))) return
    const keepsLocal = (local: StoreWrite, remote: StoreWrite) =>
      history.entryAt(local.node, local.key)?.entryId === local.entryId &&
      wasDelivered(run, remote, local.node)
    for (const [a, b] of ties.filter(([a, b]) => a.node !== b.node && keepsLocal(a, b) && keepsLocal(b, a)))
      yield cite(
        [a.operation, b.operation],
        `At ${formatTime(a.received.at)}, clients wrote ${formatKeyValue(a)} to ${a.node} and ${formatKeyValue(b)} to ${b.node}. Each node received the other's value but kept its own.`,
      )
  },
  /** A node that gave up its own write for a tied one has a tie-breaker, even if it's incomplete. */
  isRefutedBy: (run) =>
    findTies(getWrites(run)).some(
      ([a, b]) =>
        a.node !== b.node &&
        (getStoreHistory(run).everStored(a.node, b) || getStoreHistory(run).everStored(b.node, a)),
    ),
}

/** Pairs of writes to the same key in the same millisecond. */
function findTies(writes: StoreWrite[]) {
  return writes.flatMap((a, index) =>
    writes
      .slice(index + 1)
      .filter((b) => a.key === b.key && Math.floor(a.received.at) === Math.floor(b.received.at))
      .map((b) => [a, b] as const),
  )
}
