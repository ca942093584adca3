import type { Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findRemovals, findWrites } from '../values/set-workload.ts'

/** An add or remove of one element, from a client request that wasn't rejected. */
export type SetUpdate = {
  kind: 'add' | 'remove'
  node: string
  operation: Operation
  arrival: EventOf<'deliver'>
  /** The ack's delivery to the client. Without an ack, the update may or may not have taken effect. */
  ack: EventOf<'deliver'> | undefined
}

/** Both arrays are in trace order. */
export type ElementHistory = { value: Value; updates: SetUpdate[]; changes: EventOf<'learn' | 'forget'>[] }

/** Splits a run by element, because updates to different elements never conflict. */
export function findElementHistories(run: Run, workload: SetWorkload): ElementHistory[] {
  const histories = new Map<Value, ElementHistory>()
  for (const [value, updates] of findSetUpdates(run, workload))
    histories.set(value, { value, updates, changes: [] })
  for (const event of run.events('learn', 'forget')) {
    const { value } = event
    histories.getOrInsert(value, { value, updates: [], changes: [] }).changes.push(event)
  }
  return [...histories.values()]
}

/** Each element's updates, in order of arrival. */
export function findSetUpdates(run: Run, workload: SetWorkload): Map<Value, SetUpdate[]> {
  const byElement = new Map<Value, SetUpdate[]>()
  const addUpdates = (kind: SetUpdate['kind'], operationsByValue: Map<Value, Operation[]>) => {
    for (const [value, operations] of operationsByValue) {
      for (const operation of new Set(operations)) {
        const { node, sent } = operation
        const [arrival] = sent.deliveries
        if (arrival === undefined) continue
        const ack = isAcknowledged(operation) ? sent.reply?.deliveries[0] : undefined
        byElement.getOrInsert(value, []).push({ kind, node, operation, arrival, ack })
      }
    }
  }
  addUpdates('add', findWrites(run, workload))
  addUpdates('remove', findRemovals(run, workload))
  for (const updates of byElement.values()) updates.sort((a, b) => a.arrival.id - b.arrival.id)
  return byElement
}

/** Whether the node's reads included the element at the given event. */
export function hadElement({ changes }: ElementHistory, node: string, { id }: { id: number }): boolean {
  return changes.findLast((change) => change.node === node && change.id <= id)?.kind === 'learn'
}
