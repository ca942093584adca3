import { formatList, type Mistake, type Run } from '#checks'
import {
  describeUpdate,
  findPeersMissing,
  findStoredUpdates,
  findWinners,
  storedUpdateAt,
  type Update,
} from '../checks/updates.ts'

export const mergedNotGossiped: Mistake = {
  slug: 'merged-not-gossiped',
  title: 'Merged entries are not gossiped',
  cause:
    'The node gossips local writes but not entries from kv_merge, so its peers never receive those entries.',
  fix: 'Gossip every stored entry, regardless of its origin.',
  evidence(run) {
    if (run.trace.end.kind !== 'finished') return undefined
    const winners = findWinners(run)
    const merges = winners.filter(({ isMerge }) => isMerge)
    const writes = winners.filter(({ isMerge }) => !isMerge)
    const isReplicated = (update: Update) =>
      run.trace.plan.nodes.some(
        (node) =>
          node !== update.node &&
          findStoredUpdates(run, node, update.key).some((stored) => stored.update === update),
      )
    if (merges.some(isReplicated) || writes.length === 0 || !writes.every(isReplicated)) return undefined
    // Clearing the send queue on an ack also loses entries, but that is a different bug.
    if (merges.every((merge) => arrivedDuringRpc(run, merge))) return undefined
    const example = merges.find((merge) => storedUpdateAt(run, merge.node, merge.key) === merge)
    if (example === undefined) return undefined
    return `${describeUpdate(example).text} It is the winning entry, but ${formatList(findPeersMissing(run, example))} never stored it. Ordinary writes did replicate.`
  },
}

function arrivedDuringRpc({ index }: Run, { node, received }: Update): boolean {
  return index.serverMessages.some(
    ({ event, reply }) =>
      event.src === node && event.id < received.id && reply?.deliveries.some(({ id }) => id > received.id),
  )
}
