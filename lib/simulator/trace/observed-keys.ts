import { type Body, isRecord, isWrite } from '../protocol/message.ts'
import type { Plan } from './plan.ts'

/** The keys that a store's write or merge request names. */
export function listWrittenKeys(body: Body): string[] {
  if (!isWrite(body)) return []
  const merged = isRecord(body.entries) ? Object.keys(body.entries) : []
  return typeof body.key === 'string' ? [body.key, ...merged] : merged
}

/** The keys that a request writes and the observer doesn't read. A large store is observed through only a few keys. */
export function listUnreadKeys(body: Body, { observe }: Plan): string[] {
  if (observe === undefined || !('keys' in observe) || observe.isSingle || observe.addsWrittenKeys) return []
  return listWrittenKeys(body).filter((key) => !observe.keys.includes(key))
}

export function hasUnreadKeys(plan: Plan): boolean {
  return plan.operations.some(({ body }) => listUnreadKeys(body, plan).length > 0)
}
