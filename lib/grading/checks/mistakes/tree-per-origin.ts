import { valueKey } from '../../../simulator/protocol/message.ts'
import { formatNumber, formatValue } from '../format.ts'
import { Forest } from '../network/graph.ts'
import type { Run } from '../run.ts'
import { findValueForwards, getWrittenValues } from '../values/forwarded-values.ts'
import { getWritesByValue, type SetWorkload } from '../values/set-workload.ts'

/** Detects values that each follow a spanning tree, but a different tree for each origin. */
export function detectTreePerOrigin(run: Run, workload: SetWorkload): string | undefined {
  const { nodes } = run.trace.plan
  const forwards = findValueForwards(run, workload)
  const trees = new Map<string, string>()
  const usedEdges = new Set<string>()
  let isRelayed = false
  for (const value of getWrittenValues(run, workload)) {
    const key = valueKey(value)
    const [write] = getWritesByValue(run, workload).get(key) ?? []
    const sends = forwards.filter(({ values }) => values.includes(value)).map(({ forward }) => forward.event)
    const forest = new Forest()
    const isTree = sends.every(({ src, dest }) => forest.add(src, dest) === undefined)
    const reachedAllNodes = run.index.replicaState.get(key)?.learned.size === nodes.length
    if (write === undefined || !isTree || !reachedAllNodes || sends.length !== nodes.length - 1)
      return undefined
    isRelayed ||= sends.some(({ src }) => src !== write.node)
    const edges = sends.map(({ src, dest }) => [src, dest].sort().join('–')).sort()
    for (const edge of edges) usedEdges.add(edge)
    trees.set(`${formatValue(value)} from ${write.node}`, edges.join(' '))
  }
  // An origin that sends directly to every node isn't using a tree.
  if (!isRelayed) return undefined
  const [[firstLabel, edges] = ['', '']] = trees
  const other = [...trees].find(([, tree]) => tree !== edges)
  if (other === undefined) return undefined
  return `${firstLabel} and ${other[0]} followed different spanning trees. In total, values crossed ${formatNumber(usedEdges.size)} edges, but a single tree has ${formatNumber(nodes.length - 1)}.`
}
