import { formatValue, pluralize } from '../format.ts'
import { findPartitions } from '../network/partitions.ts'
import type { Run } from '../run.ts'
import { getWritesByValue, isAcknowledged, parseValueKey, type SetWorkload } from '../values/set-workload.ts'

/** Values were acknowledged, there were neighbours to tell, and not one message went from node to node. */
export function detectNoForwarding(run: Run, workload: SetWorkload): string | undefined {
  const { topology, nodes, until } = run.trace.plan
  const allLinks = nodes.length * (nodes.length - 1)
  // Where there is no topology all may talk to all.
  const neighboured = nodes.some((node) => (topology?.[node] ?? nodes.slice(1)).length > 0)
  const [acknowledged] = [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
    const write = operations.find(isAcknowledged)
    return write === undefined ? [] : [{ key, node: write.node }]
  })
  if (!neighboured || acknowledged === undefined || run.index.serverMessages.length > 0) return undefined
  // Where nothing can arrive nobody needs to send.
  if (findPartitions(run).some(({ from, to, links }) => from === 0 && to >= until && links.size >= allLinks))
    return undefined
  const { key, node } = acknowledged
  return `${node} acknowledged ${formatValue(parseValueKey(key))}, and in the whole run not one of the ${pluralize(nodes.length, 'node')} sent another a message.`
}

/** A program that sends in one run was silent in another for some other reason. */
export function hasServerMessages({ index }: Run): boolean {
  return index.serverMessages.length > 0
}
