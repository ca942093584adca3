import { valueKey } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { cite, type Evidence } from '../evidence.ts'
import { formatNumber, formatValue } from '../format.ts'
import { Forest } from '../network/graph.ts'
import type { Run } from '../run.ts'
import { findValueForwards, getWrittenValues } from '../values/forwarded-values.ts'
import { getWritesByValue, type SetWorkload } from '../values/set-workload.ts'

/** Detects values that each follow a spanning tree, but a different tree for each origin. */
export function* detectTreePerOrigin(run: Run, workload: SetWorkload): Iterable<Evidence> {
  const { nodes } = run.trace.plan
  const forwards = findValueForwards(run, workload)
  const trees: { label: string; edges: string; write: Operation }[] = []
  const usedEdges = new Set<string>()
  let isRelayed = false
  for (const value of getWrittenValues(run, workload)) {
    const key = valueKey(value)
    const [write] = getWritesByValue(run, workload).get(key) ?? []
    const sends = forwards.filter(({ values }) => values.includes(value)).map(({ forward }) => forward.event)
    const forest = new Forest()
    const isTree = sends.every(({ src, dest }) => forest.add(src, dest) === undefined)
    const reachedAllNodes = run.index.replicaState.get(key)?.learned.size === nodes.length
    if (write === undefined || !isTree || !reachedAllNodes || sends.length !== nodes.length - 1) return
    isRelayed ||= sends.some(({ src }) => src !== write.node)
    const edges = sends.map(({ src, dest }) => [src, dest].sort().join('–')).sort()
    for (const edge of edges) usedEdges.add(edge)
    trees.push({ label: `${formatValue(value)} from ${write.node}`, edges: edges.join(' '), write })
  }
  // An origin that sends directly to every node isn't using a tree.
  if (!isRelayed) return
  for (const tree of trees)
    for (const other of trees.filter(({ edges }) => edges !== tree.edges))
      yield cite(
        [tree.write.sent, other.write.sent],
        `${tree.label} and ${other.label} followed different spanning trees. In total, values crossed ${formatNumber(usedEdges.size)} edges, but a single tree has ${formatNumber(nodes.length - 1)}.`,
      )
}
