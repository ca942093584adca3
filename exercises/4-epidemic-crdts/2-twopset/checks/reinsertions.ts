import { getReplicaHistory, isAcknowledged, type Run, type SetWorkload } from '#checks'
import { type Operation, type Value, valueKey } from '#trace'

/** A client's attempt to insert an element into a node from which a client had removed it. */
type Reinsertion = {
  operation: Operation
  node: string
  value: Value
  removedAt: number
  at: number
  via: 'add' | 'merge'
  wasRestored: boolean
}

/** Skips merges that contain both an element and its tombstone, since their result is ambiguous. */
function findReinsertions(
  run: Run,
  { writeType, valueField, merge, removeType }: SetWorkload,
): Reinsertion[] {
  const history = getReplicaHistory(run)
  const removalTimes = new Map<string, number>()
  const reinsertions: Reinsertion[] = []
  for (const operation of run.index.operations) {
    const { node, request, sent } = operation
    const [arrival] = sent.deliveries
    const ack = sent.reply?.deliveries[0]
    if (arrival === undefined || ack === undefined || !isAcknowledged(operation)) continue
    const getMergeField = (name: string | undefined) =>
      request.type === merge?.writeType ? request[name ?? ''] : []
    const removed =
      request.type === removeType ? [request[valueField]] : getMergeField(merge?.tombstonesField)
    const inserted = request.type === writeType ? [request[valueField]] : getMergeField(merge?.valuesField)
    for (const value of new Set(inserted as Value[])) {
      const key = valueKey(value)
      const removedAt = removalTimes.get(`${node} ${key}`)
      if (removedAt === undefined || (removed as Value[]).includes(value)) continue
      const wasRestored = history.hadValue(node, key, ack)
      if (!history.hadValue(node, key, arrival))
        reinsertions.push({
          operation,
          node,
          value,
          removedAt,
          at: arrival.at,
          wasRestored,
          via: request.type === writeType ? 'add' : 'merge',
        })
      if (wasRestored) removalTimes.delete(`${node} ${key}`)
    }
    for (const value of removed as Value[]) {
      const key = valueKey(value)
      if (history.hadValue(node, key, arrival)) removalTimes.set(`${node} ${key}`, ack.at)
    }
  }
  return reinsertions
}

/** The requests that restored a removed element, if `type` always does that and the other request type never does. */
export function findRestoredOnlyBy(run: Run, type: Reinsertion['via'], workload: SetWorkload): Reinsertion[] {
  const reinsertions = findReinsertions(run, workload)
  const isConsistent = reinsertions.every(({ via, wasRestored }) => wasRestored === (via === type))
  const hasBothTypes = reinsertions.some(({ via }) => via !== type)
  return isConsistent && hasBothTypes ? reinsertions.filter(({ via }) => via === type) : []
}
