import { getReplicaHistory, isAcknowledged, type Run, type SetWorkload } from '#checks'
import { type Value, valueKey } from '#trace'

/** A client brings an element to a node that showed it once and was told, by a client too, that it is removed. */
type Meeting = {
  node: string
  value: Value
  goneAt: number
  at: number
  with: 'add' | 'merge'
  cameBack: boolean
}

/** A merge that brings the element and its tombstone together tells nothing of which of the two wins. */
function meetingsIn(run: Run, { write, field, merge, remove }: SetWorkload): Meeting[] {
  const knowing = getReplicaHistory(run)
  const answers = new Map(run.index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const gone = new Map<string, number>()
  const meetings: Meeting[] = []
  for (const operation of run.index.operations) {
    const { node, request, sent, reply } = operation
    const [arrival] = sent.deliveries
    const answered = reply && answers.get(reply.body)
    if (arrival === undefined || answered === undefined || !isAcknowledged(operation)) continue
    const listed = (name: string | undefined) => (request.type === merge?.write ? request[name ?? ''] : [])
    const buried = request.type === remove ? [request[field]] : listed(merge?.tombstones)
    const brought = request.type === write ? [request[field]] : listed(merge?.list)
    for (const value of new Set(brought as Value[])) {
      const key = valueKey(value)
      const goneAt = gone.get(`${node} ${key}`)
      if (goneAt === undefined || (buried as Value[]).includes(value)) continue
      const cameBack = knowing.hadValue(node, key, answered)
      if (!knowing.hadValue(node, key, arrival))
        meetings.push({
          ...{ node, value, goneAt, at: arrival.at, cameBack },
          with: request.type === write ? 'add' : 'merge',
        })
      if (cameBack) gone.delete(`${node} ${key}`)
    }
    for (const value of buried as Value[]) {
      const key = valueKey(value)
      if (knowing.hadValue(node, key, arrival)) gone.set(`${node} ${key}`, answered.at)
    }
  }
  return meetings
}

/** An element that came back with what a client brought this way, and one that did not with what came the other way. */
type Difference = { back: Meeting; stayed: Meeting }

/** Where one way always brings back what was removed, and the other never does. */
export function broughtBackOnlyBy(
  run: Run,
  way: Meeting['with'],
  workload: SetWorkload,
): Difference | undefined {
  const meetings = meetingsIn(run, workload)
  const back = meetings.find((one) => one.with === way)
  const stayed = meetings.find((one) => one.with !== way)
  const isClear = meetings.every((one) => one.cameBack === (one.with === way))
  return isClear && back !== undefined && stayed !== undefined ? { back, stayed } : undefined
}
