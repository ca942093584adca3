import { cite, findSearchToken, formatKeyValue, getStoreHistory, type Mistake, type Run } from '#checks'
import { containsValue } from '#trace'
import { findWinners, getUpdates, storedUpdateAt, type Update } from '../checks/updates.ts'

export const mergedNotGossiped: Mistake = {
  slug: 'merged-not-gossiped',
  title: 'Merged entries are not gossiped',
  cause:
    'The node gossips local writes but not entries from kv_merge, so its peers never receive those entries.',
  fix: 'Gossip every stored entry, regardless of its origin.',
  *evidence(run, finding) {
    if (run.trace.end.kind !== 'finished' || replicatesMerges(run)) return
    if (!getUpdates(run).some((update) => isReplicated(run, update))) return
    for (const winner of findWinners(run)) {
      const token = findSearchToken(winner.value)
      if (!winner.isMerge || token === undefined || (finding && finding.value !== winner.entryId)) continue
      if (run.index.serverMessages.some(({ event }) => containsValue(event.body, token))) continue
      // Clearing the send queue on an ack also loses entries, but that is a different bug.
      if (arrivedDuringRpc(run, winner) || storedUpdateAt(run, winner.node, winner.key) !== winner) continue
      yield cite(
        [winner.operation, getStoreHistory(run).entryAt(winner.node, winner.key)?.startEvent],
        `${winner.node} stored ${formatKeyValue(winner)} from a kv_merge, but never sent it to a peer. An ordinary write did replicate.`,
      )
    }
  },
  isRefutedBy: replicatesMerges,
}

function isReplicated(run: Run, update: Update): boolean {
  return run.trace.plan.nodes.some(
    (node) => node !== update.node && getStoreHistory(run).everStored(node, update),
  )
}

function replicatesMerges(run: Run): boolean {
  return getUpdates(run).some((update) => update.isMerge && isReplicated(run, update))
}

function arrivedDuringRpc({ index }: Run, { node, received }: Update): boolean {
  return index.serverMessages.some(
    ({ event, reply }) =>
      event.src === node && event.id < received.id && reply?.deliveries.some(({ id }) => id > received.id),
  )
}
