import {
  cite,
  countEdges,
  findValueForwards,
  formatNumber,
  formatValue,
  getWrittenValues,
  type Mistake,
  pluralize,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { valueKey } from '#trace'

export const plainFlooding: Mistake = {
  slug: 'plain-flooding',
  title: 'Flooding instead of using a tree',
  cause:
    'Nodes forward values over every edge of the topology. If you do build a tree, look for two bugs: each node using itself as the root, and a traversal that visits a node twice and keeps both edges.',
  fix: 'In the "topology" handler, build one spanning tree from the whole topology, with the same root on every node. Mark a node as visited when you first see it, so it gets one parent. Forward only to tree neighbors.',
  *evidence(run) {
    const { nodes, topology = {} } = run.trace.plan
    const edges = countEdges(run.trace.plan)
    // Flooding is correct if the topology is already a tree.
    if (edges < nodes.length) return
    const allForwards = findValueForwards(run, workload)
    for (const value of getWrittenValues(run, workload)) {
      const forwards = allForwards
        .filter(({ values }) => values.includes(value))
        .map(({ forward }) => forward)
      if (forwards.length < nodes.length) continue
      const usedLinks = new Set(forwards.map(({ event }) => `${event.src} ${event.dest}`))
      const firstDeliveries = new Map<string, { id: number; src: string }>()
      for (const { deliveries } of forwards) {
        const [delivery] = deliveries
        if (delivery === undefined) continue
        const earliest = firstDeliveries.get(delivery.dest)
        if (earliest === undefined || delivery.id < earliest.id) firstDeliveries.set(delivery.dest, delivery)
      }
      const learned = run.index.replicaState.get(valueKey(value))?.learned ?? new Map()
      if (learned.size < nodes.length) continue
      const isFlooded = [...learned.keys()].every((node) =>
        (topology[node] ?? []).every(
          (other) => usedLinks.has(`${node} ${other}`) || firstDeliveries.get(node)?.src === other,
        ),
      )
      if (!isFlooded) continue
      yield cite(
        [...forwards],
        `${formatValue(value)} crossed every edge of the topology: ${pluralize(forwards.length, 'forward')} over ${pluralize(edges, 'edge')}. A tree needs ${formatNumber(nodes.length - 1)}.`,
      )
    }
  },
}
