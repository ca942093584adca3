import { formatNumber, formatTime, getStoreHistory, type Mistake, pluralize, type Run } from '#checks'
import { getReports } from '../checks/cost-reports.ts'
import { getWrites } from '../checks/writes.ts'

export const countsGossipedWrites: Mistake = {
  slug: 'counts-gossiped-writes',
  title: 'Replicated writes counted as client writes',
  cause:
    'The node wrongly increments total_writes when a write arrives by gossip. The cluster then counts each write at least once per replica, which understates the cost per write.',
  fix: 'Increment total_writes only when a client sends bench_write. Replicate writes with a different message type.',
  /** `total_writes` grew between two reports while the node received only replicated writes. */
  evidence(run) {
    const reports = getReports(run)
    const undercounts = reports.some(({ reported, min }) => Number(reported.total_writes) < min.total_writes)
    const countsKeys = reports.every(({ reported, min }) => reported.total_writes === min.keys_stored)
    if (undercounts || countsKeys) return undefined
    for (const [index, { node, received, reported, max }] of reports.entries()) {
      const previous = reports.slice(0, index).findLast((report) => report.node === node)
      if (max.total_writes !== (previous?.min.total_writes ?? 0)) continue
      const before = Number(previous?.reported.total_writes ?? 0)
      const after = Number(reported.total_writes)
      const replicated = countReplicatedWrites(run, node, previous?.replied.id ?? 0, received.id)
      if (replicated === 0 || after - before < replicated) continue
      return `Between ${formatTime(previous?.received.at ?? 0)} and ${formatTime(received.at)}, ${node} received no client writes and stored ${pluralize(replicated, 'write')} from other nodes. Its total_writes went from ${formatNumber(before)} to ${formatNumber(after)}.`
    }
    return undefined
  },
}

function countReplicatedWrites(run: Run, node: string, fromId: number, toId: number): number {
  const remoteWrites = getWrites(run).filter((write) => write.node !== node)
  const remoteIds = new Set(remoteWrites.map(({ entryId }) => entryId))
  return getStoreHistory(run).allSpans.filter(
    ({ startEvent, entryId }) =>
      startEvent.node === node && startEvent.id > fromId && startEvent.id < toId && remoteIds.has(entryId),
  ).length
}
