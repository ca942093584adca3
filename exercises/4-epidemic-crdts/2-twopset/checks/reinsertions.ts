import { getReplicaHistory, isAcknowledged, type Run, type SetWorkload } from '#checks'
import { type Value, valueKey } from '#trace'

/** A client's attempt to insert an element into a node from which a client had removed it. */
type Reinsertion = {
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
  const deliveryByBody = new Map(run.index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const removalTimes = new Map<string, number>()
  const reinsertions: Reinsertion[] = []
  for (const operation of run.index.operations) {
    const { node, request, sent, reply } = operation
    const [arrival] = sent.deliveries
    const ack = reply && deliveryByBody.get(reply.body)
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

/** If `type` always restores removed elements and the other request type never does, returns an example of each. */
export function findRestoredOnlyBy(run: Run, type: Reinsertion['via'], workload: SetWorkload) {
  const reinsertions = findReinsertions(run, workload)
  const restored = reinsertions.find(({ via }) => via === type)
  const ignored = reinsertions.find(({ via }) => via !== type)
  const isConsistent = reinsertions.every(({ via, wasRestored }) => wasRestored === (via === type))
  return isConsistent && restored && ignored ? { restored, ignored } : undefined
}
