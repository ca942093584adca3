import { formatTime, formatValue, isKeyNotFound, type Mistake } from '#checks'
import { returnsEntry, runReferenceModel } from '../checks/isolated-replies.ts'

export const nullIsMissing: Mistake = {
  slug: 'null-is-missing',
  title: 'Falsy value treated as missing',
  cause:
    'The node tests for a key with if (value), value == null or value ?? …, or treats writing null as a delete. But null, false, 0 and "" are valid values.',
  fix: 'Test whether the key exists: use store.has(key), or compare the whole entry with undefined.',
  /** Some reads are correct, and every wrong one returns error 20 for a falsy value. */
  evidence(run) {
    const reads = runReferenceModel(run).filter(({ expected }) => expected !== undefined)
    const wrongReads = reads.filter(
      ({ operation, expected }) => expected && !returnsEntry(operation, expected),
    )
    const [first] = wrongReads
    if (first === undefined || wrongReads.length === reads.length) return undefined
    if (!wrongReads.every(({ operation, expected }) => isKeyNotFound(operation) && !expected?.value))
      return undefined
    const { invokedAt, node, request } = first.operation
    return `At ${formatTime(invokedAt)}, ${node} returned error 20 for ${formatValue(request.key)}, whose value was ${formatValue(first.expected?.value)}. It returned other values correctly.`
  },
}
