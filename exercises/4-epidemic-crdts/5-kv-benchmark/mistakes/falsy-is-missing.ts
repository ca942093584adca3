import { cite, formatKeyValue, formatTime, isKeyNotFound, type Mistake } from '#checks'
import { requestTypes } from '../bounds.ts'
import { getWrites } from '../checks/writes.ts'

export const falsyIsMissing: Mistake = {
  slug: 'falsy-is-missing',
  title: 'Falsy value treated as missing',
  cause:
    'The node tests for a key with something like if (!value). But 0, "", false and null are valid values.',
  fix: 'Test whether the key exists: use store.has(key), or compare the whole entry with undefined.',
  *evidence(run) {
    const writes = getWrites(run).filter(({ acknowledged }) => acknowledged !== undefined)
    const reads = run.index.operations.filter(({ request }) => request.type === requestTypes.readType)
    const misses = reads.filter(isKeyNotFound).flatMap((read) => {
      const write = writes.findLast(
        ({ node, key, received }) =>
          node === read.node && key === read.request.key && received.id < read.sent.event.id,
      )
      return write === undefined ? [] : [{ read, write }]
    })
    if (misses.some(({ write }) => Boolean(write.value))) return
    for (const { read, write } of misses)
      yield cite(
        [write.operation, read],
        `${write.node} acknowledged ${formatKeyValue(write)}, but returned error 20 for that key at ${formatTime(read.invokedAt)}.`,
      )
  },
}
