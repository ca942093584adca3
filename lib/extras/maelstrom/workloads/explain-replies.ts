import { formatValue } from '../../../common/format.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { explainUnmatchedReply } from '../../../rules/checks/requests/replies.ts'
import { step } from '../../../rules/checks/steps.ts'
import { type Json, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { ClientHistory, MalformedReply } from './history.ts'
import { isOk } from './outcome.ts'
import { describeSchemaViolation } from './reply-schema.ts'
import type { SetRequests } from './set-checker.ts'
import type { WorkloadResult } from './workload-result.ts'

export function explainMalformedReply({ operation, violation }: MalformedReply): Violation {
  const problem = describeSchemaViolation(violation)
  return fail({
    reason: 'malformed-reply',
    message:
      `${operation.node}'s reply to "${operation.request.type}" is malformed: ${problem}. ` +
      'Maelstrom rejects such replies too.',
    steps: [step.requested(operation), step.replied(operation)],
  })
}

export function explainFailedSetup({ failedSetup }: ClientHistory): Violation | undefined {
  if (failedSetup === undefined) return undefined
  const { operation, violation } = failedSetup
  if (violation !== undefined) return explainMalformedReply({ operation, violation })
  if (operation.unmatchedReply !== undefined) return explainUnmatchedReply(operation)
  return fail({
    reason: 'no-topology-ok',
    message: `${operation.node} must reply to "topology" with "topology_ok", even if it ignores the topology.`,
    steps: [step.requested(operation), step.replied(operation)],
  })
}

/** Explains the first read that returned a value that no client wrote, or returned a value twice. */
export function explainImpossibleRead(
  operations: Operation[],
  workload: WorkloadResult,
  { list }: SetRequests,
): Violation | undefined {
  const [phantom] = workload.phantoms as Value[]
  const [duplicate] = workload.duplicates as Value[]
  const isPhantom = phantom !== undefined
  const value = isPhantom ? phantom : duplicate
  if (value === undefined) return undefined
  const read = operations.find(({ reply }) => {
    const values = reply?.body[list]
    return Array.isArray(values) && values.filter((other) => other === value).length > (isPhantom ? 0 : 1)
  })
  if (read === undefined) return undefined
  return fail({
    reason: isPhantom ? 'phantom-value' : 'duplicate-value',
    message: isPhantom
      ? `${read.node} returned ${formatValue(value)}, but no client wrote that value. ` +
        'Check how the collection is initialized, and which messages add to it.'
      : `${read.node} returned ${formatValue(value)} more than once in one read. Store the values in a set.`,
    steps: [step.requested(read), step.replied(read, value)],
  })
}

function describeDuplicateId(id: Json, firstNode: string, secondNode: string): string {
  if (firstNode === secondNode) {
    const advice =
      describeRounding(id) ??
      'Each ID needs a part that the node never repeats, even within one clock tick or after a restart.'
    return `${firstNode} returned the ID ${formatValue(id)} twice. ${advice}`
  }
  const advice = describeRounding(id) ?? "Include the node's ID in each ID."
  return `${firstNode} and ${secondNode} both returned the ID ${formatValue(id)}. ${advice}`
}

/**
 * Explains a duplicate ID that rounding may have caused.
 * An integer that no float can hold isn't parsed as a number, so a large number here was probably rounded.
 */
function describeRounding(id: Json): string | undefined {
  if (typeof id !== 'number' || Math.abs(id) <= Number.MAX_SAFE_INTEGER) return undefined
  return "A number above 2^53 loses its low bits as a float, as it does in Maelstrom's Go library. Send the ID as a string."
}

/** Explains the first ID that was returned twice. */
export function explainDuplicateId(operations: Operation[]): Violation | undefined {
  const firstUses = new Map<string, Operation>()
  for (const operation of operations.filter(isOk)) {
    const id = operation.reply?.body.id ?? null
    const first = firstUses.get(valueKey(id))
    if (first !== undefined)
      return fail({
        reason: 'duplicate-id',
        message: describeDuplicateId(id, first.node, operation.node),
        steps: [step.replied(first), step.replied(operation)],
      })
    firstUses.set(valueKey(id), operation)
  }
  return undefined
}
