import {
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
  title: 'Values go over every edge, not over a tree',
  cause:
    'What a node takes for the tree has all edges of the network in it. There may be no tree at all; or every node roots one at itself, and seen from there all its neighbours are children; or the search finds a node twice, over two edges, and keeps both.',
  fix: 'Work out one spanning tree when "topology" comes, from the whole map and from a root that all nodes choose alike. Mark a node as found when it is first seen, so that it gets one parent and no more. Then pass values to neighbours in that tree only.',
  /** A value went from every node that knew it to all its neighbours, but perhaps the one it came from: more than a tree. */
  evidence(run) {
    const { nodes, topology = {} } = run.trace.plan
    const edges = countEdges(run.trace.plan)
    // In a tree all neighbours are neighbours in the tree.
    if (edges < nodes.length) return undefined
    const all = findValueForwards(run, workload)
    for (const value of getWrittenValues(run, workload)) {
      const its = all.filter(({ values }) => values.includes(value)).map(({ forward }) => forward)
      if (its.length < nodes.length) continue
      const sent = new Set(its.map(({ event }) => `${event.src} ${event.dest}`))
      const first = new Map<string, { id: number; src: string }>()
      for (const { deliveries } of its) {
        const [delivery] = deliveries
        if (delivery === undefined) continue
        const before = first.get(delivery.dest)
        if (before === undefined || delivery.id < before.id) first.set(delivery.dest, delivery)
      }
      const learned = run.index.replicaState.get(valueKey(value))?.learned ?? new Map()
      if (learned.size < nodes.length) continue
      const flooded = [...learned.keys()].every((node) =>
        (topology[node] ?? []).every(
          (other) => sent.has(`${node} ${other}`) || first.get(node)?.src === other,
        ),
      )
      if (!flooded) continue
      return `Each of ${pluralize(learned.size, 'node')} passed ${formatValue(value)} to all its neighbours but the one it had it from: ${pluralize(its.length, 'forward')} over ${pluralize(edges, 'edge')}, where a tree has ${formatNumber(nodes.length - 1)}.`
    }
    return undefined
  },
}
