import { cite, formatTime, formatValue, getWritesByValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient, type Value } from '#trace'
import { indexFirstBatches } from '../checks/batches.ts'

export const readMissesBuffer: Mistake = {
  slug: 'read-misses-buffer',
  title: 'Reads omit buffered values',
  cause:
    'The node stores a value only when the batch is flushed, so "read" omits values that are still buffered.',
  fix: 'When a value arrives, add it to both the stored set and the send buffer. Serve reads from the stored set.',
  *evidence(run) {
    const findFirstBatch = indexFirstBatches(run)
    for (const [key, operations] of getWritesByValue(run, workload)) {
      for (const { node, request, sent } of operations) {
        const [arrival] = sent.deliveries
        const value = request[workload.valueField] as Value
        const learned = run.index.replicaState.get(key)?.learned.get(node)
        const flush = findFirstBatch(node, value)
        if (arrival === undefined || learned === undefined || flush === undefined) continue
        if (!isClient(arrival.src) || learned.at <= arrival.at || learned.at !== flush.event.at) continue
        yield cite(
          [arrival, learned],
          `${node} received ${formatValue(value)} at ${formatTime(arrival.at)}, but "${workload.readType}" omitted it until the flush to ${flush.event.dest} at ${formatTime(learned.at)}.`,
        )
      }
    }
  },
}
