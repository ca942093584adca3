import { formatTime, formatValue, getWritesByValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient, type Value } from '#trace'
import { departures } from '../checks/batches.ts'

export const readMissesBuffer: Mistake = {
  slug: 'read-misses-buffer',
  title: 'Values in the buffer cannot be read',
  cause:
    'A value is put among those that "read" shows only when its batch is sent, so that until then the node hides what it knows.',
  fix: 'Store a value the moment it comes, and put it into the buffer as well. The buffer is about sending only.',
  /** A value that a client brought showed in the node's `read` at the moment it was sent on, and not before. */
  evidence(run) {
    const leftIn = departures(run)
    for (const [key, operations] of getWritesByValue(run, workload)) {
      for (const { node, request, sent } of operations) {
        const [arrival] = sent.deliveries
        const value = request[workload.field] as Value
        const learned = run.index.replicaState.get(key)?.learned.get(node)
        const left = leftIn(node, value)
        if (arrival === undefined || learned === undefined || left === undefined) continue
        if (!isClient(arrival.src) || learned.at <= arrival.at || learned.at !== left.event.at) continue
        return `${node} received ${formatValue(value)} at ${formatTime(arrival.at)}; its "${workload.read}" showed it from ${formatTime(learned.at)} on, the very moment a batch took it to ${left.event.dest}.`
      }
    }
    return undefined
  },
}
