import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { findStoreWrites } from '#trace'
import { requests } from '../bounds.ts'

export const falsyIsMissing: Mistake = {
  slug: 'falsy-is-missing',
  title: '0, "", false or null is taken for nothing',
  cause:
    'The node tests the value that it finds, as in if (!value), to see whether there is one. 0, "", false and null are values as good as any.',
  fix: 'Ask whether the key is there: store.has(key), or an entry that is not undefined.',
  supersedes: ['own-keys-only'],
  /** A client wrote 0, "", false or null, and the same node said soon after that it holds nothing under that key. */
  evidence(run) {
    const writes = findStoreWrites(run.index, requests).filter(
      ({ acknowledged }) => acknowledged !== undefined,
    )
    const reads = run.index.operations.filter(({ request }) => request.type === requests.read)
    const misses = reads.flatMap(({ node, request, reply, sent }) => {
      if (reply?.body.type !== 'error' || reply.body.code !== 20) return []
      const id = sent.event.id
      const before = writes.filter(
        (write) => write.node === node && write.key === request.key && write.received.id < id,
      )
      const last = before.at(-1)
      return last === undefined ? [] : [{ node, at: sent.event.at, write: last }]
    })
    const [first] = misses
    if (first === undefined || misses.some(({ write }) => Boolean(write.value))) return undefined
    const { node, at, write } = first
    return `At ${formatTime(write.received.at)} ${write.operation.client} wrote ${formatValue(write.value)} under ${formatValue(write.key)} at ${node}, and had its acknowledgement. At ${formatTime(at)} ${node} answered ${formatType(requests.read)} of this key with error 20.`
  },
}
