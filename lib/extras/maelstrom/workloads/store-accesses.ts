import { attempt } from 'es-toolkit/util'
import { MaelstromServices } from '../../../simulator/cluster/services.ts'
import { canonicalJson } from '../../../simulator/protocol/canonical-json.ts'
import { isService, type Json } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { Operation, TraceIndex } from '../../../simulator/trace/trace-index.ts'

/** A read, or a successful update, of one key in a key-value service. An undefined value is a missing key. */
export type StoreAccess = {
  request: EventOf<'send'>
  reply: EventOf<'send'>
  /** The event in which the node got the reply. */
  deliveryId: number | undefined
  /** Identifies the service and the key. */
  slot: string
  /** What the node read or wrote. */
  seen: Json | undefined
  /** What the key really held. */
  before: Json | undefined
  after: Json | undefined
}

/**
 * Lists the accesses in the order that the services handled them. The replies alone don't show what `seq-kv` holds,
 * because it may apply an update to an old state, so this replays the requests.
 */
export function listStoreAccesses({ plan, events }: Trace, { sent }: TraceIndex): StoreAccess[] {
  const services = new MaelstromServices(plan)
  const accesses: StoreAccess[] = []
  for (const { event: reply, deliveries } of sent) {
    const cause = isService(reply.src) ? events[reply.cause ?? -1] : undefined
    const request = cause?.kind === 'deliver' ? sent[cause.message]?.event : undefined
    if (request === undefined) continue
    const { dest, body } = request
    const key = body.key ?? null
    const before = services.peek(dest, key)
    const { type, code, value } = services.handleRequest(request)
    const isRead = type === 'read_ok' || (body.type === 'read' && code === 20)
    if (!isRead && type !== 'write_ok' && type !== 'cas_ok') continue
    accesses.push({
      request,
      reply,
      deliveryId: deliveries[0]?.id,
      slot: canonicalJson([dest, key]),
      seen: isRead ? value : ((type === 'cas_ok' ? body.to : body.value) ?? null),
      before,
      after: services.peek(dest, key),
    })
  }
  return accesses
}

export const findLastAccesses = (accesses: StoreAccess[]) => [
  ...new Map(accesses.map((access) => [access.slot, access])).values(),
]

/** What a node knew about each key when it replied to a client. */
export function findView(accesses: StoreAccess[], node: string, { sent }: Operation): StoreAccess[] {
  const replyId = sent.reply?.event.id ?? -1
  return findLastAccesses(
    accesses.filter(({ request, deliveryId = Infinity }) => request.src === node && deliveryId < replyId),
  )
}

/** The numbers in a stored value, with their paths. Programs also store numbers and objects as JSON strings. */
export function listNumbers(value: Json | undefined, path = ''): { path: string; number: number }[] {
  if (typeof value === 'number') return [{ path, number: value }]
  if (typeof value === 'string') return listNumbers(attempt(() => JSON.parse(value))[1], path)
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, field]) => listNumbers(field, `${path}/${name}`))
}
