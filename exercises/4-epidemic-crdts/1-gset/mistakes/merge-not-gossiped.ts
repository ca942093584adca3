import {
  cite,
  findValuesInBody,
  formatList,
  formatTime,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  isAcknowledged,
  type Mistake,
  parseValueKey,
  usesCustomEncoding,
} from '#checks'
import type { Operation, Value } from '#trace'
import { workload } from '../bounds.ts'

export const mergeNotGossiped: Mistake = {
  slug: 'merge-not-gossiped',
  title: 'Merged elements are not gossiped',
  cause:
    'The replica gossips elements from "add" requests but not from "merge" requests. A merged element may therefore never reach the other replicas.',
  fix: 'Gossip the whole set. If you send deltas instead, include elements from both "add" and "merge" requests.',
  *evidence(run) {
    if (usesCustomEncoding(run)) return
    const { index } = run
    const values = getWrittenValues(run, workload)
    const gossiped = new Set<Value>()
    for (const { event } of index.serverMessages)
      for (const value of findValuesInBody(event.body, values)) gossiped.add(value)
    const merged: { value: Value; write: Operation; missingFrom: string[] }[] = []
    const added: Value[] = []
    for (const [key, operations] of getWritesByValue(run, workload)) {
      const value = parseValueKey(key)
      const acknowledged = operations.find(isAcknowledged)
      if (acknowledged === undefined) continue
      if (operations.some(({ request }) => request.type === workload.writeType)) {
        if (gossiped.has(value)) added.push(value)
      } else {
        const holders = index.replicaState.get(key)?.holders
        const missingFrom = [...index.liveNodes].filter((other) => holders?.has(other) !== true)
        if (gossiped.has(value) || holders?.has(acknowledged.node) !== true) return
        if (missingFrom.length > 0) merged.push({ value, write: acknowledged, missingFrom })
      }
    }
    if (added.length === 0) return
    for (const { value, write, missingFrom } of merged)
      yield cite(
        [write],
        `${write.node} merged ${formatValue(value)} at ${formatTime(write.invokedAt)}, but ${formatList(missingFrom)} never received it. Nodes gossiped added elements, such as ${formatValue(added[0])}, but no merged ones.`,
      )
  },
}
