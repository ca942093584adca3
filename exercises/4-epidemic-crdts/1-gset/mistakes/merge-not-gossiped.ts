import { valuesOf } from '../../../../lib/check/values/carried-values.ts'
import { encodesValues } from '../../../../lib/check/values/encoded-values.ts'
import { isAcknowledged, valueUnder, writesOf } from '../../../../lib/check/values/set-full.ts'
import { valuesIn } from '../../../../lib/check/values/values-in-message.ts'
import { aType, names, show, time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import type { Value } from '../../../../lib/protocol/message.ts'
import { workload } from '../bounds.ts'

export const mergeNotGossiped: Mistake = {
  slug: 'merge-not-gossiped',
  title: 'What came by a merge is not gossiped',
  cause:
    'The replica gossips what clients added to it and keeps to itself what came with a merge. But what it holds it must tell, wherever it has it from: nobody else may be left who knows.',
  fix: 'Gossip the whole set, or put what a merge brings into the same list of news as what is added.',
  /** No message between nodes carries what came by merges alone, and what was added is told. */
  evidence(run) {
    if (encodesValues(run)) return undefined
    const { facts } = run
    const values = valuesOf(run, workload)
    const told = new Set<Value>()
    for (const { event } of facts.serverMessages)
      for (const value of valuesIn(event.body, values)) told.add(value)
    const merged: { value: Value; node: string; at: number; without: string[] }[] = []
    const added: Value[] = []
    for (const [key, operations] of writesOf(run, workload)) {
      const value = valueUnder(key)
      const acknowledged = operations.find(isAcknowledged)
      if (acknowledged === undefined) continue
      const { node, invokedAt: at } = acknowledged
      if (operations.some(({ request }) => request.type === workload.write)) {
        if (told.has(value)) added.push(value)
      } else {
        const holders = facts.knowledge.get(key)?.holders
        const without = [...facts.live].filter((other) => holders?.has(other) !== true)
        if (told.has(value) || holders?.has(node) !== true) return undefined
        if (without.length > 0) merged.push({ value, node, at, without })
      }
    }
    const [first] = merged
    if (first === undefined || added.length === 0) return undefined
    const { value, node, at, without } = first
    return `${show(value)} came to ${node} with ${aType(workload.merge?.write)} at ${time(at)}. ${node} held it, and no message between nodes ever carried it, nor anything else that came so; at the end ${names(without)} ${without.length === 1 ? 'is' : 'are'} without it. What was added, such as ${show(added[0])}, was told.`
  },
}
