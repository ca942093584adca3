import { cite, getVectorEntry, type Mistake, pluralize } from '#checks'
import { getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite } from '../checks/writes.ts'
import { findWrongVector } from './failure.ts'

export const counterAcrossKeys: Mistake = {
  slug: 'counter-across-keys',
  title: 'One counter shared by all keys',
  cause:
    "The node shares one counter across all the keys that a client writes, so the count for a new key doesn't start at 1.",
  fix: 'Keep a separate counter for each (key, client) pair, for example in a Map from key to vector.',
  /** Every counter in the run equals its client's number of writes to all keys. */
  *evidence(run, finding) {
    const write = findWrongVector(run, finding)
    if (write === undefined) return
    const totals = new Map<string, number>()
    for (const { operation, reportedVc = {} } of getVvModeWrites(run)) {
      const total = (totals.get(operation.client) ?? 0) + 1
      totals.set(operation.client, total)
      if (getVectorEntry(reportedVc, operation.client) !== total) return
    }
    const { client } = write.operation
    const [total, count] = [getVectorEntry(write.reportedVc, client), getVectorEntry(write.vc, client)]
    if (total > count)
      yield cite(
        [write.operation],
        `${formatWrite(write)} ${client} had made ${pluralize(total, 'write')} in total, but only ${count} to this key.`,
      )
  },
}
