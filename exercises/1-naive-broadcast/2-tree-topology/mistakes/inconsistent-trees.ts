import {
  countEdges,
  findValueForwards,
  formatTime,
  formatValue,
  type Mistake,
  type ValueForward,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { type Value, valueKey } from '#trace'

export const inconsistentTrees: Mistake = {
  slug: 'inconsistent-trees',
  title: 'Nodes disagree about the tree',
  cause:
    'The two ends of an edge disagree on whether it is in the tree. Each node may root the tree at itself or roll dice, or an edge is noted at one end only. So values stop short or arrive twice.',
  fix: 'Let the tree depend on the topology alone: a root that all nodes choose alike (not node.id), and ties between nodes broken by their names. Note each edge at both ends: a node sends to its parent and its children.',
  /**
   * In a network with cycles one node takes another for its neighbour in the tree and sends to it, and that one does not:
   * it had a value from a third node and in the whole run sent the first one nothing. (One that never passes on what
   * other nodes tell it, or never what clients do, proves less.)
   */
  evidence(run) {
    const { plan } = run.trace
    if (countEdges(plan) < plan.nodes.length) return undefined
    const all = findValueForwards(run, workload)
    const links = new Map<string, ValueForward>()
    for (const carriage of all) {
      const { src, dest } = carriage.forward.event
      if (!links.has(`${src} ${dest}`)) links.set(`${src} ${dest}`, carriage)
    }
    const fromNodes = new Map<string, { from: string; value: Value; at: number }[]>()
    for (const { forward, values } of all) {
      const [delivery] = forward.deliveries
      const { src, dest } = forward.event
      for (const value of values) {
        const learned = run.index.replicaState.get(valueKey(value))?.learned.get(dest)
        if (delivery === undefined || learned === undefined || learned.cause !== delivery.id) continue
        const had = fromNodes.get(dest) ?? []
        fromNodes.set(dest, [...had, { from: src, value, at: delivery.at }])
      }
    }
    const relays = new Set(
      all.flatMap(({ forward: { event }, values }) =>
        values.some((value) => fromNodes.get(event.src)?.some((had) => had.value === value))
          ? [event.src]
          : [],
      ),
    )
    for (const { forward, values } of links.values()) {
      const { src: a, dest: b, at } = forward.event
      if (links.has(`${b} ${a}`) || values.length === 0) continue
      const other = fromNodes.get(b)?.find(({ from }) => from !== a)
      if (other === undefined || !relays.has(b)) continue
      return `${a} sends to ${b} (${formatValue(values[0])} at ${formatTime(at)}), and ${b} never to ${a}: it had ${formatValue(other.value)} from ${other.from} at ${formatTime(other.at)} and kept it from ${a}. For ${a} the edge between them is in the tree, for ${b} it is not.`
    }
    return undefined
  },
}
