import {
  findValuesInBody,
  formatList,
  formatTime,
  formatType,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  isAcknowledged,
  type Mistake,
  parseValueKey,
  usesCustomEncoding,
} from '#checks'
import type { Value } from '#trace'
import { workload } from '../bounds.ts'

export const mergeNotGossiped: Mistake = {
  slug: 'merge-not-gossiped',
  title: 'What came by a merge is not gossiped',
  cause:
    'The replica gossips what clients added to it and keeps to itself what came with a merge. But what it holds it must tell, wherever it has it from: nobody else may be left who knows.',
  fix: 'Gossip the whole set, or put what a merge brings into the same list of news as what is added.',
  /** No message between nodes carries what came by merges alone, and what was added is told. */
  evidence(run) {
    if (usesCustomEncoding(run)) return undefined
    const { index } = run
    const values = getWrittenValues(run, workload)
    const told = new Set<Value>()
    for (const { event } of index.serverMessages)
      for (const value of findValuesInBody(event.body, values)) told.add(value)
    const merged: { value: Value; node: string; at: number; without: string[] }[] = []
    const added: Value[] = []
    for (const [key, operations] of getWritesByValue(run, workload)) {
      const value = parseValueKey(key)
      const acknowledged = operations.find(isAcknowledged)
      if (acknowledged === undefined) continue
      const { node, invokedAt: at } = acknowledged
      if (operations.some(({ request }) => request.type === workload.write)) {
        if (told.has(value)) added.push(value)
      } else {
        const holders = index.replicaState.get(key)?.holders
        const without = [...index.liveNodes].filter((other) => holders?.has(other) !== true)
        if (told.has(value) || holders?.has(node) !== true) return undefined
        if (without.length > 0) merged.push({ value, node, at, without })
      }
    }
    const [first] = merged
    if (first === undefined || added.length === 0) return undefined
    const { value, node, at, without } = first
    return `${formatValue(value)} came to ${node} with ${formatType(workload.merge?.write)} at ${formatTime(at)}. ${node} held it, and no message between nodes ever carried it, nor anything else that came so; at the end ${formatList(without)} ${without.length === 1 ? 'is' : 'are'} without it. What was added, such as ${formatValue(added[0])}, was told.`
  },
}
