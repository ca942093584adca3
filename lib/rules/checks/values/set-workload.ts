import { formatList, formatValue } from '../../../common/format.ts'
import type { Body, Json, Value } from '../../../simulator/protocol/message.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds, skip } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { checkCausalPaths } from './causal-paths.ts'
import { describeOtherValues, explainMissingValue } from './missing-values.ts'

export const broadcastWorkload: SetWorkload = {
  writeType: 'broadcast',
  valueField: 'message',
  readType: 'read',
  valuesField: 'messages',
}

/** Client writes, grouped by value. */
export function findWrites({ index }: Run, workload: SetWorkload): Map<Value, Operation[]> {
  return groupByValue(index.operations, (request) => getAddedValues(request, workload))
}

/** Client removals, grouped by value. Excludes requests that were rejected with an error. */
export function findRemovals({ index }: Run, workload: SetWorkload): Map<Value, Operation[]> {
  const accepted = index.operations.filter(({ reply }) => reply?.body.type !== 'error')
  return groupByValue(accepted, (request) => getRemovedValues(request, workload))
}

export function groupByValue(operations: Operation[], getValues: (request: Body) => Json[]) {
  const groups = new Map<Value, Operation[]>()
  for (const operation of operations)
    for (const value of getValues(operation.request) as Value[])
      groups.set(value, [...(groups.get(value) ?? []), operation])
  return groups
}

export function findUnremovedWrites(run: Run, workload: SetWorkload): Map<Value, Operation[]> {
  const removals = findRemovals(run, workload)
  return new Map([...findWrites(run, workload)].filter(([value]) => !removals.has(value)))
}

function getAddedValues(request: Body, { writeType, valueField, merge }: SetWorkload): Json[] {
  if (request.type === writeType) return [request[valueField] ?? null]
  return request.type === merge?.writeType ? getArrayField(request, merge?.valuesField) : []
}

function getRemovedValues(request: Body, { removeType, valueField, merge }: SetWorkload): Json[] {
  if (request.type === removeType) return [request[valueField] ?? null]
  return request.type === merge?.writeType ? getArrayField(request, merge?.tombstonesField) : []
}

function getArrayField(request: Body, field: string | undefined): Json[] {
  const list = field === undefined ? undefined : request[field]
  return Array.isArray(list) ? list : []
}

/** Requires every live node to end up with every value that was acknowledged or stored anywhere. */
export function checkNoLostValues(run: Run, workload: SetWorkload): Finding {
  const writes = findUnremovedWrites(run, workload)
  let isCheckable = writes.size === 0
  const lost: { value: Value; missing: string[]; write: Operation }[] = []
  for (const [value, operations] of writes) {
    const acknowledged = operations.find(isAcknowledged)
    if (acknowledged === undefined && !run.replicas.stored.has(value)) continue
    isCheckable = true
    const missing = run.replicas.nodesMissing(value)
    const write = acknowledged ?? (operations[0] as Operation)
    if (missing.length > 0) lost.push({ value, missing, write })
  }
  const [first] = lost
  if (!isCheckable)
    return skip(
      `no ${formatWriteTypes(workload)} was acknowledged, and no "${workload.readType}" returned a value`,
    )
  if (first === undefined) return holds
  const { value, missing, write } = first
  const isAcked = isAcknowledged(write)
  const status = isAcked ? 'acknowledged' : 'stored'
  const otherValues = describeOtherValues(lost.length)
  return fail({
    reason: isAcked ? 'value-missing' : 'unacked-value-missing',
    message:
      `${formatList(missing)} ended the run without value ${formatValue(value)}. ` +
      `Once a value is ${status}, every node's "${workload.readType}" should eventually include it.${otherValues}`,
    at: run.endsAt,
    value,
    nodes: missing,
    steps: explainMissingValue(run, value, missing, write),
  })
}

/** Fails if a read contains a duplicate, a value that no client wrote, or one that no message could have delivered. */
export function checkNoPhantoms(run: Run, workload: SetWorkload): Finding {
  const writes = findWrites(run, workload)
  for (const event of run.trace.events) {
    if (event.kind === 'repeat') {
      const { node, value } = event
      const [write] = writes.get(value) ?? []
      const copies = run.messages({ to: node, carrying: value }).flatMap(({ deliveries }) => deliveries)
      const earlier = copies.filter(({ id }) => id < event.id).sort((a, b) => a.id - b.id)
      // If a client's request caused the repeat, the node handled its peers' later copies correctly.
      const relevant = run.triggerOf(event).kind === 'client' ? earlier.slice(0, 1) : earlier.slice(-2)
      return fail({
        reason: 'duplicate-value',
        message: `${node}'s "${workload.readType}" returned ${formatValue(value)} more than once. Each value should appear only once.`,
        at: event.at,
        value,
        steps: [
          write && step.requested(write, value),
          ...relevant.map((copy) => step.delivered(copy, run.messageOf(copy).event.body, value)),
          step.event(event, `${node} listed ${formatValue(value)} again.`),
        ],
      })
    }
    if (event.kind === 'learn' && !writes.has(event.value)) {
      const { node, value } = event
      const coerced = coerceToOtherType(value)
      const write = coerced === undefined ? undefined : writes.get(coerced)?.[0]
      const hint = write
        ? ` A client sent ${formatValue(coerced)}, but numbers and strings are different values.`
        : ''
      return fail({
        reason: write ? 'coerced-value' : 'phantom-value',
        message:
          `${node}'s "${workload.readType}" returned ${formatValue(value)}, ` +
          `${describePhantom(run, workload, value)}.${hint}`,
        at: event.at,
        value,
        steps: [write && step.requested(write, coerced), step.cause(step.stateChanged(event))],
      })
    }
  }
  return checkCausalPaths(run, writes)
}

function describePhantom(run: Run, workload: SetWorkload, value: Value): string {
  return findRemovals(run, workload).has(value)
    ? 'which a client removed, but no client added'
    : `which no client sent with ${formatWriteTypes(workload)}`
}

function formatWriteTypes({ writeType, merge }: SetWorkload): string {
  return merge === undefined ? `"${writeType}"` : `"${writeType}" or "${merge.writeType}"`
}

/** Converts a number to a string, or a numeric string to a number. */
export function coerceToOtherType(value: Value): Value | undefined {
  if (typeof value === 'number') return String(value)
  return value.trim() !== '' && Number.isFinite(Number(value)) ? Number(value) : undefined
}
