import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findMismatch, isOlder, isStoredAfter, runReferenceModel } from '../checks/isolated-replies.ts'
import { findFirstMismatch } from '../checks/merge-rules.ts'

export const updatedCountsAll: Mistake = {
  slug: 'updated-counts-all',
  title: '"updated" counts every entry',
  cause: '"updated" counts the entries in the request instead of the keys that changed.',
  fix: 'Have the merge function return true when it stores an entry. Count the calls that return true.',
  /** Every reply is correct, except that `updated` is always the number of entries. */
  *evidence(run) {
    const fits = runReferenceModel(run).every((result) =>
      result.operation.request.type === 'kv_merge'
        ? result.operation.reply?.body.updated === result.merges.length
        : findMismatch(result) === undefined,
    )
    const failure = findFirstMismatch(run)
    // Require a strictly older entry, because miscounting only ties is a different bug.
    const older = failure?.merges.find(isOlder)
    if (!fits || failure === undefined || older === undefined) return
    const { operation, merges } = failure
    if (!isStoredAfter(run, operation, older.key, older.current)) return
    yield cite(
      [operation],
      `At ${formatTime(operation.invokedAt)}, ${operation.node} replied updated: ${merges.length}, the number of entries in the request. It had rejected the older entry for ${formatValue(older.key)}.`,
    )
  },
}
