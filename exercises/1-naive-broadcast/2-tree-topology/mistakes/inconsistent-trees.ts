import {
  cite,
  countEdges,
  findValueForwards,
  formatTime,
  formatValue,
  type Mistake,
  type ValueForward,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { type TraceEvent, type Value, valueKey } from '#trace'

export const inconsistentTrees: Mistake = {
  slug: 'inconsistent-trees',
  title: 'Nodes disagree about the tree',
  cause:
    'Only one endpoint of an edge treats it as part of the tree, so values miss nodes or arrive twice. Check whether each node uses itself as the root, chooses edges randomly, or records edges in just one direction.',
  fix: 'Derive the tree from the topology alone: use the same root on every node (not node.id) and break ties by node ID. Record each edge in both directions, so a node sends to its parent and its children.',
  /**
   * Looks for an edge used in one direction: A sends to B, but B never sends to A, even with a value from a third node.
   * B must relay to some other node, or the bug could be that it never forwards at all.
   */
  *evidence(run) {
    const { plan } = run.trace
    if (countEdges(plan) < plan.nodes.length) return
    const forwards = findValueForwards(run, workload)
    const links = new Map<string, ValueForward>()
    for (const entry of forwards) {
      const { src, dest } = entry.forward.event
      if (!links.has(`${src} ${dest}`)) links.set(`${src} ${dest}`, entry)
    }
    const arrivalsByNode = new Map<string, { from: string; value: Value; delivery: TraceEvent }[]>()
    for (const { forward, values } of forwards) {
      const [delivery] = forward.deliveries
      const { src, dest } = forward.event
      for (const value of values) {
        const learned = run.index.replicaState.get(valueKey(value))?.learned.get(dest)
        if (delivery === undefined || learned === undefined || learned.cause !== delivery.id) continue
        arrivalsByNode.set(dest, [...(arrivalsByNode.get(dest) ?? []), { from: src, value, delivery }])
      }
    }
    const relays = new Set(
      forwards.flatMap(({ forward: { event }, values }) =>
        values.some((value) => arrivalsByNode.get(event.src)?.some((arrival) => arrival.value === value))
          ? [event.src]
          : [],
      ),
    )
    for (const { forward, values } of links.values()) {
      const { src: a, dest: b, at } = forward.event
      if (links.has(`${b} ${a}`) || !relays.has(b)) continue
      for (const { from, value, delivery } of arrivalsByNode.get(b) ?? [])
        if (from !== a)
          yield cite(
            [forward, delivery],
            `${a} sent ${formatValue(values[0])} to ${b} at ${formatTime(at)}. ${b} never sent a value to ${a}, even after receiving ${formatValue(value)} from ${from} at ${formatTime(delivery.at)}.`,
          )
    }
  },
}
