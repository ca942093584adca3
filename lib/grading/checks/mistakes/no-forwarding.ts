import { cite, type Evidence } from '../evidence.ts'
import { formatValue } from '../format.ts'
import { findPartitions } from '../network/partitions.ts'
import type { Run } from '../run.ts'
import { getWritesByValue, isAcknowledged, parseValueKey, type SetWorkload } from '../values/set-workload.ts'

/** Detects a cluster that acknowledges values but never sends a message between nodes. */
export function* detectNoForwarding(run: Run, workload: SetWorkload): Iterable<Evidence> {
  const { topology, nodes, until } = run.trace.plan
  const linkCount = nodes.length * (nodes.length - 1)
  // Without a topology, every node can send to every other.
  const hasNeighbors = nodes.some((node) => (topology?.[node] ?? nodes.slice(1)).length > 0)
  if (!hasNeighbors || run.index.serverMessages.length > 0) return
  // Nodes that are isolated for the whole run have no reason to send.
  if (findPartitions(run).some(({ from, to, links }) => from === 0 && to >= until && links.size >= linkCount))
    return
  for (const [key, operations] of getWritesByValue(run, workload))
    for (const write of operations.filter(isAcknowledged))
      yield cite(
        [write.sent],
        `${write.node} acknowledged ${formatValue(parseValueKey(key))}, but no node ever sent a message to a peer.`,
      )
}

export function hasServerMessages({ index }: Run): boolean {
  return index.serverMessages.length > 0
}
