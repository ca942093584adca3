import { valueKey } from '../../../simulator/protocol/message.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import { cite, type Evidence } from '../evidence.ts'
import { formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import {
  coerceToOtherType,
  getUnremovedWrites,
  getWritesByValue,
  parseValueKey,
  type SetWorkload,
} from '../values/set-workload.ts'
import type { Mistake } from './mistake.ts'

/** Detects a node that converts between numbers and strings, or treats 1 and "1" as the same value. */
export function* detectTypeCoercion(run: Run, workload: SetWorkload): Iterable<Evidence> {
  const writes = getWritesByValue(run, workload)
  for (const { value, learned } of run.index.replicaState.values()) {
    const coerced = coerceToOtherType(value)
    if (coerced === undefined || writes.has(valueKey(value)) || !writes.has(valueKey(coerced))) continue
    for (const [node, event] of learned)
      yield cite(
        [event],
        `A client sent ${formatValue(coerced)}, but at ${formatTime(event.at)} ${node} stored ${formatValue(value)} instead.`,
      )
  }
  if (losesUnrelatedValues(run, workload)) return
  for (const [key, [operation]] of writes) {
    const value = parseValueKey(key)
    const coerced = coerceToOtherType(value)
    if (operation === undefined || coerced === undefined || !writes.has(valueKey(coerced))) continue
    if (!isAcknowledged(operation) || run.index.replicaState.get(key)?.learned.has(operation.node)) continue
    const hasCoerced = run.index.replicaState.get(valueKey(coerced))?.holders.has(operation.node)
    if (hasCoerced)
      yield cite(
        [operation],
        `${operation.node} received both ${formatValue(value)} and ${formatValue(coerced)}, but kept only ${formatValue(coerced)}.`,
      )
  }
}

/** Whether a node also lost a value that coercion, falsiness or an `Object.prototype` key can't account for. */
function losesUnrelatedValues(run: Run, workload: SetWorkload): boolean {
  const writes = getWritesByValue(run, workload)
  return [...getUnremovedWrites(run, workload)].some(([key, operations]) => {
    const value = parseValueKey(key)
    const coerced = coerceToOtherType(value)
    if (!value || value in {} || (coerced !== undefined && writes.has(valueKey(coerced)))) return false
    return operations.some(
      (write) => isAcknowledged(write) && !run.index.replicaState.get(key)?.learned.has(write.node),
    )
  })
}

export const typeCoercion = (workload: SetWorkload): Mistake => ({
  slug: 'type-coercion',
  title: 'Numbers and strings are mixed up',
  cause: 'Values are used as object keys or converted to strings, so 1 and "1" collide.',
  fix: 'Store values in a set that distinguishes 1 from "1". Don\'t convert them before forwarding.',
  exampleTask: '1.1',
  evidence: (run) => detectTypeCoercion(run, workload),
})
