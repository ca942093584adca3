import { cite, Forest, findValueForwards, formatTime, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

export const edgesOutsideTopology: Mistake = {
  slug: 'invented-edges',
  title: 'The tree uses edges outside the topology',
  cause:
    "The tree is built from the order of the nodes (for example, each node's children are the next two, or the origin sends to every node) instead of the topology's edges.",
  fix: "Traverse the topology from the root, adding each neighbor that isn't in the tree yet.",
  *evidence(run) {
    const { topology = {} } = run.trace.plan
    const forest = new Forest()
    const sends = findValueForwards(run, workload).map(({ forward }) => forward.event)
    if (sends.some(({ src, dest }) => forest.add(src, dest) !== undefined)) return
    for (const event of sends) {
      const { src, dest, at } = event
      if (src !== dest && !topology[src]?.includes(dest) && !topology[dest]?.includes(src))
        yield cite(
          [event],
          `The values followed a tree that includes ${src}–${dest}, used at ${formatTime(at)}. The topology has no such edge.`,
        )
    }
  },
}
