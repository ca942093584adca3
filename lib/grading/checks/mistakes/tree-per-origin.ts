import { valueKey } from '../../../simulator/protocol/message.ts'
import { formatNumber, formatValue } from '../format.ts'
import { Forest } from '../network/graph.ts'
import type { Run } from '../run.ts'
import { findValueForwards, getWrittenValues } from '../values/forwarded-values.ts'
import { getWritesByValue, type SetWorkload } from '../values/set-workload.ts'

/** Every value by itself crossed a spanning tree, and values from different nodes different ones. */
export function detectTreePerOrigin(run: Run, workload: SetWorkload): string | undefined {
  const { nodes } = run.trace.plan
  const all = findValueForwards(run, workload)
  const trees = new Map<string, string>()
  const used = new Set<string>()
  let isRelayed = false
  for (const value of getWrittenValues(run, workload)) {
    const key = valueKey(value)
    const [write] = getWritesByValue(run, workload).get(key) ?? []
    const its = all.filter(({ values }) => values.includes(value)).map(({ forward }) => forward.event)
    const forest = new Forest()
    const isTree = its.every(({ src, dest }) => forest.add(src, dest) === undefined)
    const isEverywhere = run.index.replicaState.get(key)?.learned.size === nodes.length
    if (write === undefined || !isTree || !isEverywhere || its.length !== nodes.length - 1) return undefined
    isRelayed ||= its.some(({ src }) => src !== write.node)
    const edges = its.map(({ src, dest }) => [src, dest].sort().join('–')).sort()
    for (const edge of edges) used.add(edge)
    trees.set(`${formatValue(value)} from ${write.node}`, edges.join(' '))
  }
  // Where everybody has the value from its origin, nothing was passed along a tree.
  if (!isRelayed) return undefined
  const [[one, edges] = ['', '']] = trees
  const other = [...trees].find(([, tree]) => tree !== edges)
  if (other === undefined) return undefined
  return `${one} crossed a spanning tree, and so did ${other[0]}, but another one: together the values crossed ${formatNumber(used.size)} edges, and one tree has ${formatNumber(nodes.length - 1)}.`
}
