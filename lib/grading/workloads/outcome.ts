import type { Operation } from '../../simulator/trace/trace-index.ts'

export type OperationOutcome = 'ok' | 'failed' | 'indeterminate'

/** Error codes 0 and 13, and custom codes, are indefinite: the request may have taken effect (Maelstrom's doc/protocol.md). */
export function classifyOperation({ reply, request }: Operation): OperationOutcome {
  if (reply === undefined) return 'indeterminate'
  if (reply.body.type !== 'error') return 'ok'
  // Reads have no side effects, so their errors are always definite.
  if (request.type === 'read') return 'failed'
  const { code } = reply.body
  return typeof code === 'number' && code !== 0 && code !== 13 && code < 1000 ? 'failed' : 'indeterminate'
}
