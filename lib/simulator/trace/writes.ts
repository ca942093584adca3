import { canonicalJson } from '../protocol/canonical-json.ts'
import type { Json } from '../protocol/message.ts'
import type { Operation, TraceIndex } from './trace-index.ts'

/** What the requests of a key-value store are called: a write brings a `key` and a `value`, a read asks for a `key`. */
export type StoreRequestTypes = { write: string; read: string }

/** A point in a run: an event's id tells what came first within one millisecond. */
export type TracePoint = { id: number; at: number }

/** A client's write that came to its node. `entryId` is what the observer calls the key with this value. */
export type StoreWrite = {
  key: string
  value: Json
  entryId: string
  node: string
  operation: Operation
  /** When it came to the node. */
  received: TracePoint
  /** When the node sent its acknowledgement, if it did and the client still waited. */
  acknowledged: TracePoint | undefined
}

/** All writes in the order they came. */
export function findStoreWrites(facts: TraceIndex, { write }: StoreRequestTypes): StoreWrite[] {
  const writes = facts.operations.flatMap((operation): StoreWrite[] => {
    const { request, node, sent, reply } = operation
    const [taken] = sent.deliveries
    if (request.type !== write || taken === undefined) return []
    const { key, value } = request as { key: string; value: Json } & typeof request
    const acknowledged = reply?.body.type === `${write}_ok` ? sent.reply?.event : undefined
    return [
      { key, value, entryId: formatStoreEntry(key, value), node, operation, received: taken, acknowledged },
    ]
  })
  return writes.sort((a, b) => a.received.id - b.received.id)
}

/** As the observer tells what a store holds under a key. */
export function formatStoreEntry(key: string, value: Json): string {
  return `${key} = ${canonicalJson(value)}`
}
