import type { Json } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { findFinalReads, isOk } from './outcome.ts'
import type { WorkloadResult } from './workload-result.ts'

/**
 * Each final read must equal the sum of all acknowledged adds plus any subset of the others. Maelstrom's counter
 * clients treat even a definite error as indeterminate.
 */
export function checkCounterWorkload(operations: Operation[], finalReadsAt: number): WorkloadResult {
  let sums = new Set([0])
  for (const operation of operations) {
    const { delta } = operation.request
    if (operation.request.type !== 'add' || typeof delta !== 'number' || delta === 0) continue
    const applied = [...sums].map((sum) => sum + delta)
    sums = new Set(isOk(operation) ? applied : [...sums, ...applied])
  }
  const finalReads: Json[] = findFinalReads(operations, finalReadsAt).map(
    ({ reply }) => reply?.body.value ?? null,
  )
  const errors = finalReads.filter((value) => !sums.has(value as number))
  return {
    valid: errors.length > 0 ? false : finalReads.length > 0 || 'unknown',
    errors,
    finalReads,
    acceptable: toRanges([...sums].sort((a, b) => a - b)),
  }
}

/** Whether a rejected final read is out of range for every subset of the adds. */
export function hasImpossibleRead(operations: Operation[], { errors }: WorkloadResult): boolean {
  const { min, max } = getSumRange(operations)
  return (errors as number[]).some((value) => value < min || value > max)
}

/** The smallest and largest sums of any subset of the adds. */
export function getSumRange(operations: Operation[]): { min: number; max: number } {
  const deltas = operations.map(({ request }) => Number(request.delta ?? 0))
  return {
    min: deltas.reduce((sum, delta) => sum + Math.min(delta, 0), 0),
    max: deltas.reduce((sum, delta) => sum + Math.max(delta, 0), 0),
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
