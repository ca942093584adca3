import { formatExactTime } from '../../../common/format.ts'
import { describeCuts, listCutLinks } from '../cluster/active-faults.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { findPartitionSides } from '../cluster/partition-sides.ts'
import { hasLatencies } from './latency.ts'

/** A node ID, or the line between two sides of a partition. */
export type NodeRow = string | { divider: string }

const maxNodeRows = 9
/** As many as fit side by side in 80 columns. */
const maxValueColumns = 5

const hasManyNodes = ({ propagation }: NetworkView) => propagation.nodes.length > maxNodeRows

/** Whether the table has a row per value and a character per node. A playground's table keeps its layout as it grows. */
export function hasValueRows(network: NetworkView): boolean {
  const { isLive, propagation } = network
  return (
    hasManyNodes(network) || (!isLive && hasLatencies(network) && propagation.values.length > maxValueColumns)
  )
}

const maxSides = 3

/** Groups the nodes by side during a partition. If it has no clear sides, one divider goes above all the nodes. */
export function listNodeRows(network: NetworkView, at: number, formatTime = formatExactTime): NodeRow[] {
  const {
    propagation: { nodes },
    partitions,
    isLive,
  } = network
  const active = partitions.filter(({ from, to }) => from <= at && at < to)
  const newest = active.at(-1)
  if (newest === undefined) return nodes
  const sides = findPartitionSides(network, at)
  const since = `since ${formatTime(newest.from)}`
  // The user cut these links, and needs to see which ones and in which direction.
  const cuts = isLive ? describeCuts(network, at) : undefined
  if (cuts && (sides.length === 1 || sides.length > maxSides)) return [{ divider: cuts }, ...nodes]
  if (sides.length === 1)
    return [{ divider: `${describeCuts(network, at) ?? 'partitioned'} ${since}` }, ...nodes]
  if (sides.length > maxSides) return [{ divider: `${sides.length}-way partition ${since}` }, ...nodes]
  const divider =
    cuts && listCutLinks(network, at).some(({ isOneWay }) => isOneWay) ? cuts : `partitioned ${since}`
  return sides.flatMap((side) => [{ divider }, ...side]).slice(1)
}

/** A small cluster's rows are grouped by the sides of a partition, and the selection moves in that order. */
export function listNodesAsShown(network: NetworkView, at: number): string[] {
  return hasValueRows(network)
    ? network.propagation.nodes
    : listNodeRows(network, at).filter((row) => typeof row === 'string')
}
