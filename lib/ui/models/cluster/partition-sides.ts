import type { NetworkView } from './network-view.ts'

/** With more sides, grouping the nodes says little. */
export const maxDrawnSides = 4

/** The groups of nodes that can still exchange messages at time `at`. Without a partition, there is one. */
export function findPartitionSides(
  { propagation: { nodes }, partitions }: NetworkView,
  at: number,
): string[][] {
  const active = partitions.filter(({ from, to }) => from <= at && at < to)
  return findComponents(
    nodes,
    (a, b) => !active.some(({ links }) => links.has(`${a}>${b}`) || links.has(`${b}>${a}`)),
  )
}

/** "side A" for 0, "side B" for 1, and so on. */
export const formatSideName = (index: number) => `side ${String.fromCharCode('A'.charCodeAt(0) + index)}`

function findComponents(nodes: string[], areConnected: (a: string, b: string) => boolean): string[][] {
  const unvisited = new Set(nodes)
  const components: string[][] = []
  for (const start of unvisited) {
    const component = new Set([start])
    for (const node of component) {
      unvisited.delete(node)
      for (const other of unvisited)
        if (!component.has(other) && areConnected(node, other)) component.add(other)
    }
    components.push(nodes.filter((node) => component.has(node)))
  }
  return components
}
