import {
  cite,
  findTriggeringSender,
  formatValue,
  getWritesByValue,
  isAcknowledged,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient } from '#trace'

export const readDropsOwnWrites: Mistake = {
  slug: 'read-drops-own-writes',
  title: 'Reads omit values from clients',
  cause:
    'The node acknowledges values from clients without storing them, or "read" returns a different collection.',
  fix: 'Store every value before forwarding it, whatever its source, and return that set from "read".',
  *evidence(run) {
    if (run.trace.events.some(({ kind }) => kind === 'unreadable')) return
    for (const [key, operations] of getWritesByValue(run, workload))
      for (const { node, sent, request } of operations.filter(isAcknowledged))
        if (!run.index.replicaState.get(key)?.learned.has(node))
          yield cite(
            [sent],
            `${node} acknowledged ${formatValue(request[workload.valueField])}, but its reads never included it.`,
          )
  },
  isRefutedBy: (run) =>
    run.trace.events.some(
      (event) => event.kind === 'learn' && isClient(findTriggeringSender(run, event) ?? ''),
    ),
}
