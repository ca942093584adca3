import {
  findTriggeringSender,
  formatValue,
  getWritesByValue,
  isAcknowledged,
  type Mistake,
  observed,
  pluralize,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient } from '#trace'

export const readDropsOwnWrites: Mistake = {
  slug: 'read-drops-own-writes',
  title: "Values from clients aren't stored",
  cause: 'The node stores values from other nodes, but forwards values from clients without storing them.',
  fix: 'Store every value before forwarding it, whatever its source.',
  *evidence(run) {
    for (const [key, operations] of getWritesByValue(run, workload)) {
      const replicas = run.index.replicaState.get(key)
      for (const { node, sent } of operations.filter(isAcknowledged))
        if (replicas?.learned.has(node) === false)
          yield observed(
            [sent],
            `${node} acknowledged ${formatValue(replicas.value)}. ${pluralize(replicas.learned.size, 'other node')} stored it, but ${node} never did.`,
          )
    }
  },
  isRefutedBy: (run) =>
    run.trace.events.some(
      (event) => event.kind === 'learn' && isClient(findTriggeringSender(run, event) ?? ''),
    ),
}
