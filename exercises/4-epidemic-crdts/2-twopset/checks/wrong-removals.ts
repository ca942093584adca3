import type { Run, SetWorkload } from '#checks'
import { findRemoveRequests, type RemoveRequest } from './removals.ts'

/** Removals of what was not shown that were not refused. `wasThere` tells whether the node had ever shown it, or been told of it. */
export function wronglyRemoved(run: Run, workload: SetWorkload) {
  const wrong = findRemoveRequests(run, workload).filter(
    ({ wasVisible, operation }) => !wasVisible && operation.reply?.body.type === `${workload.remove}_ok`,
  )
  const wasThere = (removed: RemoveRequest) =>
    isBrought(run, workload, removed, removed.operation.node) ||
    (run.index.replicaState.get(JSON.stringify(removed.value))?.learned.get(removed.operation.node)?.id ??
      Number.POSITIVE_INFINITY) < removed.arrival.id
  return { wrong, wasThere }
}

/** Whether a client had brought the element or its removal before: to this node, or without one to any. */
export function isBrought(
  { index }: Run,
  workload: SetWorkload,
  { value, arrival }: RemoveRequest,
  to?: string,
): boolean {
  return index.operations.some(({ node, request, sent }) => {
    const lists = [workload.merge?.list, workload.merge?.tombstones].map((field = '') => request[field])
    const brings =
      (request.type === workload.write && request[workload.field] === value) ||
      lists.some((list) => Array.isArray(list) && list.includes(value))
    return brings && sent.event.id < arrival.id && (to === undefined || node === to)
  })
}
