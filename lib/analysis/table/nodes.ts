import { compareNaturally } from '../../common/collections.ts'
import { formatExactTime } from '../../common/format.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { describeCuts, listCutLinks } from '../propagation/active-faults.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { findPartitionSides } from '../propagation/partition-sides.ts'
import { healthAt } from '../propagation/propagation.ts'
import type { FrameLine } from './frame.ts'

/** Each node's side of a partition, as a number. */
type Sides = Map<string, number>

function numberSides(network: NetworkView, at: number): Sides {
  return new Map(
    findPartitionSides(network, at).flatMap((side, index) => side.map((node) => [node, index] as const)),
  )
}

/**
 * Groups the nodes by the sides of the run's first partition, and within those by the later ones. The order holds for the
 * whole run, so that nothing moves during playback. In a playground, the partition that the user made last comes first.
 */
const arrangeNodes = memoizePerRun((network: NetworkView) => {
  const { partitions, propagation, isLive } = network
  const splits = (isLive ? partitions.slice(-2).reverse() : partitions).map(({ from }) =>
    numberSides(network, from),
  )
  const compare = (a: string, b: string) =>
    splits.map((sides) => (sides.get(a) ?? 0) - (sides.get(b) ?? 0)).find((difference) => difference !== 0) ??
    0
  return propagation.nodes
    .toSorted(compareNaturally)
    .sort(compare)
    .map((node, index, order) => {
      const previous = order[index - 1] ?? node
      return { node, previous, startsGroup: compare(previous, node) !== 0 }
    })
})

/** The selection moves in this order. */
export const listNodesAsShown = (network: NetworkView) => arrangeNodes(network).map(({ node }) => node)

export function listNodeLines(network: NetworkView, at: number, selected: string | undefined): FrameLine[] {
  const sides = numberSides(network, at)
  return arrangeNodes(network).map(({ node, previous, startsGroup }) => ({
    label: node,
    isSelected: node === selected,
    isPaused: healthAt(network.propagation, node, at) === 'paused',
    divider: startsGroup ? (sides.get(previous) === sides.get(node) ? 'open' : 'cut') : undefined,
  }))
}

/** Names the cut links, unless they divide the nodes into sides that the table shows. */
export function describePartition(network: NetworkView, at: number): string | undefined {
  const newest = network.partitions.findLast(({ from, to }) => from <= at && at < to)
  if (newest === undefined) return undefined
  const hasSides = findPartitionSides(network, at).length > 1
  const isOneWay = listCutLinks(network, at).some((link) => link.isOneWay)
  const cuts = hasSides && !isOneWay ? undefined : describeCuts(network, at)
  return `${cuts ?? 'partitioned'} since ${formatExactTime(newest.from)}`
}
