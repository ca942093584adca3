import type { NetworkView } from '../network/network.ts'
import { findRemoval } from './describe.ts'
import { healthAt, presenceAt } from './propagation.ts'

/** The running nodes that lack a value that another one has, or that still hold an obsolete one. */
export function listLaggingNodes(network: NetworkView, at: number): string[] {
  const { propagation, trace } = network
  const { observe, chart } = trace.plan
  const hasOneValuePerKey = observe !== undefined && 'keys' in observe && !observe.each
  const running = propagation.nodes.filter((node) => healthAt(propagation, node, at) !== 'down')
  const lagging = new Set<string>()
  const settledKeys = new Set<unknown>()
  for (const value of propagation.values.toReversed()) {
    // A membership list need not include the node itself.
    const replicas =
      chart?.kind === 'members' ? running.filter((node) => node !== value.record?.node) : running
    const lacking = replicas.filter((node) => !presenceAt(value, node, at))
    if (lacking.length === replicas.length) continue
    const isObsolete =
      settledKeys.has(value.record?.key) ||
      lacking.some((node) => findRemoval(network, value, node, at)?.state === 'removed')
    if (hasOneValuePerKey && !isObsolete) settledKeys.add(value.record?.key)
    for (const node of isObsolete ? replicas.filter((node) => !lacking.includes(node)) : lacking)
      lagging.add(node)
  }
  return running.filter((node) => lagging.has(node))
}
