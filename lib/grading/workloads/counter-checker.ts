import type { Json } from '../../simulator/protocol/message.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import { classifyOperation } from './outcome.ts'
import type { WorkloadResult } from './workload-result.ts'

/**
 * The last reads must agree with the adds: all that were acknowledged count, and of those whose fate nobody knows any may.
 */
export function checkCounterWorkload(operations: Operation[], lastAt: number): WorkloadResult {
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
      (one) => one.invokedAt >= lastAt && one.request.type === 'read' && classifyOperation(one) === 'ok',
    )
    .map(({ reply }) => reply?.body.value ?? null)
  const errors = finalReads.filter((value) => !sums.has(value as number))
  return {
    valid: errors.length > 0 ? false : finalReads.length > 0 || 'unknown',
    ...{ errors, finalReads, acceptable: ranges([...sums].sort((a, b) => a - b)) },
  }
}

/** Numbers in a row as their first and last. */
function ranges(numbers: number[]): Json[] {
  const all: [number, number][] = []
  for (const number of numbers) {
    const last = all.at(-1)
    if (last !== undefined && last[1] === number - 1) last[1] = number
    else all.push([number, number])
  }
  return all
}
