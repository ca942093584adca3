import type { Json } from '../../simulator/protocol/message.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import { classifyOperation } from './outcome.ts'
import type { WorkloadResult } from './workload-result.ts'

/** Each final read must equal the sum of all acknowledged adds plus any subset of the indeterminate ones. */
export function checkCounterWorkload(operations: Operation[], finalReadsAt: number): WorkloadResult {
  let sums = new Set([0])
  for (const operation of operations) {
    const { delta } = operation.request
    if (operation.request.type !== 'add' || typeof delta !== 'number' || delta === 0) continue
    const outcome = classifyOperation(operation)
    if (outcome === 'ok') sums = new Set([...sums].map((sum) => sum + delta))
    else if (outcome === 'indeterminate') sums = new Set([...sums, ...[...sums].map((sum) => sum + delta)])
  }
  const finalReads: Json[] = operations
    .filter(
      (operation) =>
        operation.invokedAt >= finalReadsAt &&
        operation.request.type === 'read' &&
        classifyOperation(operation) === 'ok',
    )
    .map(({ reply }) => reply?.body.value ?? null)
  const errors = finalReads.filter((value) => !sums.has(value as number))
  return {
    valid: errors.length > 0 ? false : finalReads.length > 0 || 'unknown',
    errors,
    finalReads,
    acceptable: toRanges([...sums].sort((a, b) => a - b)),
  }
}

/** Collapses consecutive numbers into [first, last] pairs. */
function toRanges(numbers: number[]): Json[] {
  const ranges: [number, number][] = []
  for (const number of numbers) {
    const last = ranges.at(-1)
    if (last !== undefined && last[1] === number - 1) last[1] = number
    else ranges.push([number, number])
  }
  return ranges
}
