import { Forest, findValueForwards, formatTime, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

export const inventedEdges: Mistake = {
  slug: 'invented-edges',
  title: 'The tree has edges that the network has not',
  cause:
    "The tree is made from the order of the nodes (each node's children are the next two, say) and not from the topology's edges.",
  fix: 'Grow the tree along the edges: from the root to its neighbours in the topology, from them to theirs that are not in the tree yet, and so on.',
  /** Values cross a tree, and it has edges that the topology has not. */
  evidence(run) {
    const { topology = {} } = run.trace.plan
    const forest = new Forest()
    const edges = new Set<string>()
    const invented = new Map<string, { src: string; dest: string; at: number }>()
    for (const { forward } of findValueForwards(run, workload)) {
      const { src, dest } = forward.event
      if (forest.add(src, dest) !== undefined) return undefined
      const edge = [src, dest].sort().join(' ')
      edges.add(edge)
      const isGiven = topology[src]?.includes(dest) || topology[dest]?.includes(src)
      if (!isGiven && !invented.has(edge)) invented.set(edge, forward.event)
    }
    const [first] = invented.values()
    if (first === undefined) return undefined
    const { src, dest, at } = first
    return `The values cross a tree of ${pluralize(edges.size, 'edge')}, and ${invented.size} of them ${invented.size === 1 ? 'is' : 'are'} not in the topology: the first is ${src}–${dest}, used at ${formatTime(at)}.`
  },
}
