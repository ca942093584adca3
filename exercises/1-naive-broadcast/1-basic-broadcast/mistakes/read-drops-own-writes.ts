import { formatValue, getWritesByValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

export const readDropsOwnWrites: Mistake = {
  slug: 'read-drops-own-writes',
  title: "Values from clients aren't stored",
  cause: 'The node stores values from other nodes, but forwards values from clients without storing them.',
  fix: 'Store every value before forwarding it, whatever its source.',
  evidence(run) {
    for (const [key, operations] of getWritesByValue(run, workload)) {
      for (const { node, request, reply } of operations) {
        const replicas = run.index.replicaState.get(key)
        if (
          reply?.body.type !== `${workload.writeType}_ok` ||
          replicas === undefined ||
          replicas.learned.has(node)
        )
          continue
        return `${node} acknowledged and forwarded ${formatValue(request[workload.valueField])}. ${pluralize(replicas.holders.size, 'other node')} stored it, but ${node} never did.`
      }
    }
    return undefined
  },
}
