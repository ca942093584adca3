export type Json = null | boolean | number | string | Json[] | { [key: string]: Json }

/** A broadcast value or set element. `1` and `"1"` are different values. */
export type Value = number | string

/** A reply's `in_reply_to` matches its request's `msg_id` (Maelstrom protocol, "Message bodies"). */
export type Body = {
  type: string
  msg_id?: number
  in_reply_to?: number
  [field: string]: Json | undefined
}

export type Message = { src: string; dest: string; body: Body }

export function isRecord(value: unknown): value is { [field: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The client that sends setup messages and polls, which aren't part of the workload. */
export const harnessClientId = 'c0'

/** As in Maelstrom. Only stdin/stdout nodes get `init`, but the harness always numbers its other requests after it. */
export const initMsgId = 1

/** The `topology` request that a node gets before any other message each time that it starts. */
export function isStartupTopology({ src, body }: Message): boolean {
  return src === harnessClientId && body.type === 'topology'
}

/** The value, element or delta that a client's request writes, if any. */
export function getWritten(body: Body): Json | undefined {
  return [body.message, body.element, body.elements, body.value, body.delta].find(
    (field) => field !== undefined,
  )
}

/** Includes a merge of another replica's state. */
export const isWrite = (body: Body) => getWritten(body) !== undefined || body.type.endsWith('merge')

/** Every event about a message repeats its destination, which doesn't count toward the message's size. */
export const maxIdLength = 100

/** Client IDs are c0, c1, and so on. */
export function isClient(id: string): boolean {
  // Equivalent to /^c\d+$/, but faster. This runs several times per message.
  if (id.charCodeAt(0) !== 99 || id.length < 2) return false
  for (let index = 1; index < id.length; index++) {
    const digit = id.charCodeAt(index)
    if (digit < 48 || digit > 57) return false
  }
  return true
}

/** The services that Maelstrom offers to nodes (doc/services.md). */
export const serviceIds = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']

export function isService(id: string): boolean {
  return serviceIds.includes(id)
}

/** True for protocol fields, as opposed to payload fields. */
export function isHeader(field: string): boolean {
  return field === 'type' || field === 'msg_id' || field === 'in_reply_to'
}

export function withoutIds({ msg_id: _id, in_reply_to: _to, ...body }: Body): Body {
  return body as Body
}

/** Returns a string key that keeps values of different types, such as 1 and "1", distinct. */
export function valueKey(value: Json): string {
  // Same result as JSON.stringify, but V8 caches number-to-string conversions.
  return Number.isFinite(value) ? `${value}` : JSON.stringify(value)
}
