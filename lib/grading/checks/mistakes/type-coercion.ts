import { valueKey } from '../../../simulator/protocol/message.ts'
import { formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import {
  coerceToOtherType,
  getUnremovedWrites,
  getWritesByValue,
  isAcknowledged,
  parseValueKey,
  type SetWorkload,
} from '../values/set-workload.ts'

/** A number came back as a text, or the other way round, or the two were taken for one. */
export function detectTypeCoercion(run: Run, workload: SetWorkload): string | undefined {
  const writes = getWritesByValue(run, workload)
  for (const { value, learned } of run.index.replicaState.values()) {
    const twin = coerceToOtherType(value)
    if (twin === undefined || writes.has(valueKey(value)) || !writes.has(valueKey(twin))) continue
    const [[node, event] = ['', { at: 0 }]] = learned
    return `${formatValue(twin)} came from a client, and at ${formatTime(event.at)} ${node} had ${formatValue(value)} instead.`
  }
  if (dropsOthers(run, workload)) return undefined
  for (const [key, [operation]] of writes) {
    const value = parseValueKey(key)
    const twin = coerceToOtherType(value)
    if (operation === undefined || twin === undefined || !writes.has(valueKey(twin))) continue
    if (!isAcknowledged(operation) || run.index.replicaState.get(key)?.learned.has(operation.node)) continue
    const twinKnown = run.index.replicaState.get(valueKey(twin))?.holders.has(operation.node)
    if (twinKnown)
      return `${operation.node} was sent ${formatValue(value)} and ${formatValue(twin)}, and kept only ${formatValue(twin)}.`
  }
  return undefined
}

/** Whether a node also failed to keep a value that has no twin to be taken for, and that any object can hold as a key. */
function dropsOthers(run: Run, workload: SetWorkload): boolean {
  const writes = getWritesByValue(run, workload)
  return [...getUnremovedWrites(run, workload)].some(([key, operations]) => {
    const value = parseValueKey(key)
    const twin = coerceToOtherType(value)
    if (!value || value in {} || (twin !== undefined && writes.has(valueKey(twin)))) return false
    return operations.some(
      (write) => isAcknowledged(write) && !run.index.replicaState.get(key)?.learned.has(write.node),
    )
  })
}
