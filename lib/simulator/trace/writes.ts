import { canonicalJson } from '../protocol/canonical-json.ts'
import type { Json } from '../protocol/message.ts'
import type { Operation, TraceIndex } from './trace-index.ts'

/** `id` orders events that have the same timestamp. */
export type TracePoint = { id: number; at: number }

/** A client write that reached its node. `entryId` comes from `formatStoreEntry`. */
export type StoreWrite = {
  key: string
  value: Json
  entryId: string
  node: string
  operation: Operation
  received: TracePoint
  /** When the node sent its ack. Undefined if the client didn't receive one in time. */
  acknowledged: TracePoint | undefined
}

/** Returns the requests of this type, which have a `key` and a `value`, in arrival order. */
export function findStoreWrites(index: TraceIndex, writeType: string): StoreWrite[] {
  const writes = index.operations.flatMap((operation): StoreWrite[] => {
    const { request, node, sent, reply } = operation
    const [received] = sent.deliveries
    if (request.type !== writeType || received === undefined || typeof request.key !== 'string') return []
    const { key, value } = request as { key: string; value: Json } & typeof request
    const acknowledged = reply?.body.type === `${writeType}_ok` ? sent.reply?.event : undefined
    return [{ key, value, entryId: formatStoreEntry(key, value), node, operation, received, acknowledged }]
  })
  return writes.sort((a, b) => a.received.id - b.received.id)
}

/** Returns the ID that learn and forget events use for a store entry. */
export function formatStoreEntry(key: string, value: Json): string {
  return `${key} = ${canonicalJson(value)}`
}
