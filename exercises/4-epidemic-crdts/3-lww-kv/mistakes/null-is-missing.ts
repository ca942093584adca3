import { cite, formatTime, formatValue, isKeyNotFound, type Mistake } from '#checks'
import { findMismatch, runReferenceModel } from '../checks/isolated-replies.ts'

export const nullIsMissing: Mistake = {
  slug: 'null-is-missing',
  title: 'Falsy value treated as missing',
  cause:
    'The node tests for a key with if (value), value == null or value ?? …, or treats writing null as a delete. But null, false, 0 and "" are valid values.',
  fix: 'Test whether the key exists: use store.has(key), or compare the whole entry with undefined.',
  /** Some reads are correct, and every wrong one returns error 20 for a falsy value. */
  *evidence(run) {
    const reads = runReferenceModel(run).filter(({ expected }) => expected !== undefined)
    const wrongReads = reads.filter((read) => findMismatch(read) !== undefined)
    if (wrongReads.length === reads.length) return
    if (!wrongReads.every(({ operation, expected }) => isKeyNotFound(operation) && !expected?.value)) return
    for (const { operation, expected } of wrongReads)
      yield cite(
        [operation],
        `At ${formatTime(operation.invokedAt)}, ${operation.node} returned error 20 for ${formatValue(operation.request.key)}, whose value was ${formatValue(expected?.value)}. It returned other values correctly.`,
      )
  },
}
