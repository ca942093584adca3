import type { Operation } from '../../../simulator/trace/trace-index.ts'

/** Whether the reply is Maelstrom's error 20, `key-does-not-exist`. */
export function isKeyNotFound({ reply }: Operation): boolean {
  return reply?.body.type === 'error' && reply.body.code === 20
}
