import type { PartitionLinks } from '../../simulator/trace/event.ts'
import type { Fault } from '../../simulator/trace/plan.ts'

/** `name` appears in reports. The interval includes `from` and excludes `to`. */
export function partition(name: string, from: number, to: number, links: PartitionLinks): Fault {
  return { kind: 'partition', name, from, to, links }
}

export function isolateAll(nodes: string[], from: number, to: number): Fault {
  return partition('all isolated', from, to, [{ from: nodes, to: nodes }])
}

// Each function below returns the directed links that a partition blocks. Links that aren't in the topology are harmless.

/** Blocks both directions between two groups. */
export function partitionBetween(left: readonly string[], right: readonly string[]): PartitionLinks {
  return [...partitionOneWay(left, right), ...partitionOneWay(right, left)]
}

/** With an odd number of nodes, the second half is larger. */
export function partitionInHalf(nodes: readonly string[]): PartitionLinks {
  const middle = Math.floor(nodes.length / 2)
  return partitionBetween(nodes.slice(0, middle), nodes.slice(middle))
}

export function isolateNode(nodes: readonly string[], isolated: string): PartitionLinks {
  return partitionBetween(
    [isolated],
    nodes.filter((node) => node !== isolated),
  )
}

export function partitionOneWay(from: readonly string[], to: readonly string[]): PartitionLinks {
  return from.length === 0 || to.length === 0 ? [] : [{ from: [...from], to: [...to] }]
}

/**
 * Jepsen's "majorities ring": every node sees a majority, but no two see the same one. The nodes form a circle, and
 * each reaches only its nearest neighbors on both sides.
 */
export function majoritiesRing(nodes: readonly string[]): PartitionLinks {
  const radius = Math.ceil(Math.floor(nodes.length / 2) / 2)
  return nodes.flatMap((node, index) => {
    const unreachable = nodes.filter((_, other) => {
      const distance = Math.abs(index - other)
      return Math.min(distance, nodes.length - distance) > radius
    })
    return partitionOneWay([node], unreachable)
  })
}
