import { harnessClientId } from '../../../simulator/protocol/message.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Operation, TraceIndex } from '../../../simulator/trace/trace-index.ts'
import { findSchemaViolation, type SchemaViolation } from './reply-schema.ts'
import type { WorkloadName } from './settings.ts'

export type MalformedReply = { operation: Operation; violation: SchemaViolation }

/** What the clients of a test observed. */
export type ClientHistory = {
  /** As in Maelstrom, a malformed reply is discarded, which makes its operation indeterminate. */
  operations: Operation[]
  malformed: MalformedReply[]
  /** The first `topology` request without a well-formed `topology_ok`. Maelstrom aborts the test in that case. */
  failedSetup: { operation: Operation; violation: SchemaViolation | undefined } | undefined
}

export function buildHistory(plan: Plan, index: TraceIndex): ClientHistory {
  const history: ClientHistory = { operations: [], malformed: [], failedSetup: undefined }
  for (const operation of index.operations) {
    const violation = findSchemaViolation(plan.scenario as WorkloadName, operation)
    if (operation.client === harnessClientId) {
      const { reply, node } = operation
      const hasFailed = reply ? violation !== undefined || reply.body.type === 'error' : !isKilled(plan, node)
      if (hasFailed) history.failedSetup ??= { operation, violation }
    } else if (violation === undefined) history.operations.push(operation)
    else {
      history.malformed.push({ operation, violation })
      history.operations.push({ ...operation, reply: undefined })
    }
  }
  return history
}

const isKilled = ({ faults }: Plan, node: string) =>
  faults.some((fault) => fault.kind === 'crash' && fault.node === node)
