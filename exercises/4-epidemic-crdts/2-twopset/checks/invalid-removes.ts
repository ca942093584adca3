import type { Run, SetWorkload } from '#checks'
import { findRemoveRequests, type RemoveRequest } from './removals.ts'

/** Removes that succeeded even though the element wasn't in the node's set. */
export function findInvalidRemoves(run: Run, workload: SetWorkload): RemoveRequest[] {
  return findRemoveRequests(run, workload).filter(
    ({ wasVisible, operation }) => !wasVisible && operation.reply?.body.type === `${workload.removeType}_ok`,
  )
}

/** Whether the node had seen the element at any time before the remove. */
export function wasKnown(run: Run, workload: SetWorkload, remove: RemoveRequest): boolean {
  const { node } = remove.operation
  const learn = run.index.replicaState.get(JSON.stringify(remove.value))?.learned.get(node)
  return wasWritten(run, workload, remove, node) || (learn !== undefined && learn.id < remove.arrival.id)
}

/** Whether a client had already added or merged the element or its tombstone at `target` (by default, any node). */
export function wasWritten(
  { index }: Run,
  workload: SetWorkload,
  { value, arrival }: RemoveRequest,
  target?: string,
): boolean {
  return index.operations.some(({ node, request, sent }) => {
    const lists = [workload.merge?.valuesField, workload.merge?.tombstonesField].map(
      (field = '') => request[field],
    )
    const hasElement =
      (request.type === workload.writeType && request[workload.valueField] === value) ||
      lists.some((list) => Array.isArray(list) && list.includes(value))
    return hasElement && sent.event.id < arrival.id && (target === undefined || node === target)
  })
}
