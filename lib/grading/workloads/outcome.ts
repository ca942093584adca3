import type { Operation } from '../../simulator/trace/trace-index.ts'

export type OperationOutcome = 'ok' | 'failed' | 'indeterminate'

/** Of errors 0 and 13, and of those that are nobody's, nobody can tell whether the request took effect (Maelstrom, doc/protocol.md). */
export function classifyOperation({ reply, request }: Operation): OperationOutcome {
  if (reply === undefined) return 'indeterminate'
  if (reply.body.type !== 'error') return 'ok'
  // A read that failed has changed nothing.
  if (request.type === 'read') return 'failed'
  const { code } = reply.body
  return typeof code === 'number' && code !== 0 && code !== 13 && code < 1000 ? 'failed' : 'indeterminate'
}
