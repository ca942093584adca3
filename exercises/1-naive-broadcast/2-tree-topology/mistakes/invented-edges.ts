import { Forest, findValueForwards, formatTime, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

export const edgesOutsideTopology: Mistake = {
  slug: 'invented-edges',
  title: 'The tree uses edges outside the topology',
  cause:
    "The tree is built from the order of the nodes (for example, each node's children are the next two) instead of the topology's edges.",
  fix: "Traverse the topology from the root, adding each neighbor that isn't in the tree yet.",
  evidence(run) {
    const { topology = {} } = run.trace.plan
    const forest = new Forest()
    const edges = new Set<string>()
    const invalidEdges = new Map<string, { src: string; dest: string; at: number }>()
    for (const { forward } of findValueForwards(run, workload)) {
      const { src, dest } = forward.event
      if (forest.add(src, dest) !== undefined) return undefined
      const edge = [src, dest].sort().join(' ')
      edges.add(edge)
      const isInTopology = topology[src]?.includes(dest) || topology[dest]?.includes(src)
      if (!isInTopology && !invalidEdges.has(edge)) invalidEdges.set(edge, forward.event)
    }
    const [first] = invalidEdges.values()
    if (first === undefined) return undefined
    const { src, dest, at } = first
    return `The topology lacks ${invalidEdges.size} of the tree's ${pluralize(edges.size, 'edge')}. The first is ${src}–${dest}, used at ${formatTime(at)}.`
  },
}
