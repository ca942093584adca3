import { findRemoval } from './delivery.ts'
import type { NetworkView } from './network-view.ts'
import { listRunningNodes, type PropagatedValue, presenceAt } from './propagation.ts'
import { isLoss, orderWrites } from './write-order.ts'

/** The running nodes that lack a value that another one has, or that still hold an obsolete one. */
export function listLaggingNodes(network: NetworkView, at: number): string[] {
  const lagging = new Set([...findLaggingNodesByValue(network, at).values()].flat())
  return network.propagation.nodes.filter((node) => lagging.has(node))
}

/** Whether a node has lagged on the same value for `durationMs`. In steady traffic, nodes always lag on some value. */
export function hasLaggedFor(network: NetworkView, at: number, durationMs: number): boolean {
  const earlier = findLaggingNodesByValue(network, at - durationMs)
  return [...findLaggingNodesByValue(network, at)].some(([value, nodes]) =>
    nodes.some((node) => earlier.get(value)?.includes(node)),
  )
}

function findLaggingNodesByValue(network: NetworkView, at: number): Map<PropagatedValue, string[]> {
  const { propagation, trace } = network
  const { observe, chart } = trace.plan
  const hasOneValuePerKey = observe !== undefined && 'keys' in observe && !observe.each
  const running = listRunningNodes(propagation, at)
  const lagging = new Map<PropagatedValue, string[]>()
  const settledKeys = new Set<unknown>()
  const held = propagation.values.filter(
    (value) => value.record?.key !== undefined && running.some((node) => presenceAt(value, node, at)),
  )
  for (const value of propagation.values.toReversed()) {
    // A membership list need not include the node itself.
    const replicas =
      chart?.kind === 'members' ? running.filter((node) => node !== value.record?.node) : running
    const lacking = replicas.filter((node) => !presenceAt(value, node, at))
    if (lacking.length === replicas.length) continue
    const orders = held
      .filter((other) => other !== value && other.record?.key === value.record?.key)
      .map((other) => orderWrites(network, value, other))
    const isObsolete =
      orders.length > 0 && orders.every(Boolean)
        ? orders.some(isLoss)
        : settledKeys.has(value.record?.key) ||
          lacking.some((node) => findRemoval(network, value, node, at)?.state === 'removed')
    if (hasOneValuePerKey && !isObsolete) settledKeys.add(value.record?.key)
    lagging.set(value, isObsolete ? replicas.filter((node) => !lacking.includes(node)) : lacking)
  }
  return lagging
}
