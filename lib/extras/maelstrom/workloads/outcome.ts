import type { Operation } from '../../../simulator/trace/trace-index.ts'

export type OperationOutcome = 'ok' | 'failed' | 'indeterminate'

/** After any other error, the request may have taken effect (Maelstrom's doc/protocol.md). */
const definiteErrorCodes: unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30]

export function classifyOperation({ reply, request }: Operation): OperationOutcome {
  if (reply === undefined) return 'indeterminate'
  if (reply.body.type !== 'error') return 'ok'
  // Reads have no side effects, so their errors are always definite.
  if (request.type === 'read') return 'failed'
  return definiteErrorCodes.includes(reply.body.code) ? 'failed' : 'indeterminate'
}

export const isOk = (operation: Operation) => classifyOperation(operation) === 'ok'

/** The final reads that succeeded. */
export function findFinalReads(operations: Operation[], finalReadsAt: number): Operation[] {
  return operations
    .filter(({ invokedAt, request }) => invokedAt >= finalReadsAt && request.type === 'read')
    .filter(isOk)
}
