import { cite, formatOccurrences, getVectorEntry, type Mistake } from '#checks'
import { formatWrite } from '../checks/writes.ts'
import { findWrongVector } from './failure.ts'

export const reusedCounter: Mistake = {
  slug: 'reused-dot',
  title: 'Counter value reused',
  cause:
    "The node reuses a client's counter value, because it computes the next one from the write's context or from a stale count. Two values then get the same vector, and replicas can't tell them apart.",
  fix: "Count each client's writes per key. Copy the context, then set the client's entry to that count: { ...context, [src]: counter }.",
  *evidence(run, finding) {
    const write = findWrongVector(run, finding)
    if (write === undefined) return
    const { client } = write.operation
    const counter = getVectorEntry(write.reportedVc, client)
    const previousCount = getVectorEntry(write.vc, client) - 1
    if (counter > 0 && counter <= previousCount)
      yield cite(
        [write.operation],
        `${formatWrite(write)} But ${client} had already written this key ${formatOccurrences(previousCount)}.`,
      )
  },
}
