import type { NetworkView } from './network-view.ts'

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
