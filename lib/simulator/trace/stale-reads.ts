import type { Json } from '../protocol/message.ts'
import type { Operation, TraceIndex } from './trace-index.ts'
import { formatStoreEntry, type StoreRequestTypes, type StoreWrite } from './writes.ts'

const keyDoesNotExist = 20

/** A client's read that was answered, with a value or with the word that there is none. */
export type StoreRead = { operation: Operation; entryId: string | undefined }

/** All answered reads in the order they were made. */
export function findStoreReads(facts: TraceIndex, { read }: StoreRequestTypes): StoreRead[] {
  return facts.operations.flatMap((operation): StoreRead[] => {
    const { request, reply } = operation
    if (request.type !== read || reply === undefined) return []
    const { type, code, value } = reply.body
    if (type === 'error') return code === keyDoesNotExist ? [{ operation, entryId: undefined }] : []
    if (value === undefined) return []
    return [{ operation, entryId: formatStoreEntry(request.key as string, value as Json) }]
  })
}

/**
 * The reads that returned an older value than the newest that was acknowledged before they were invoked, or none though
 * there was one. Of two acknowledged in the same instant neither is the older.
 */
export function findStaleReads(reads: readonly StoreRead[], writes: readonly StoreWrite[]): StoreRead[] {
  return reads.filter(({ operation, entryId }) => {
    const { key } = operation.request
    const before = writes.filter(
      (write) =>
        write.key === key && (write.acknowledged?.id ?? Number.POSITIVE_INFINITY) < operation.sent.event.id,
    )
    const newest = Math.max(...before.map(({ acknowledged }) => acknowledged?.at ?? 0))
    if (before.length === 0) return false
    return (
      entryId === undefined ||
      before.some((write) => write.entryId === entryId && (write.acknowledged?.at ?? 0) < newest)
    )
  })
}
