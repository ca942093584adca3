import { formatValue, getWritesByValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

export const readDropsOwnWrites: Mistake = {
  slug: 'read-drops-own-writes',
  title: 'The first node forgets its own value',
  cause: 'Values are stored when they come from another node, but a value from a client is only passed on.',
  fix: 'Store a value wherever it comes from, before passing it on.',
  /** A node acknowledged and spread a value, others show it, and the node itself does not. */
  evidence(run) {
    for (const [key, operations] of getWritesByValue(run, workload)) {
      for (const { node, request, reply } of operations) {
        const known = run.index.replicaState.get(key)
        if (reply?.body.type !== `${workload.write}_ok` || known === undefined || known.learned.has(node))
          continue
        return `${node} acknowledged ${formatValue(request[workload.field])} and passed it on; ${pluralize(known.holders.size, 'other node')} came to show it, ${node} itself never did.`
      }
    }
    return undefined
  },
}
