import { hasUnreadKeys } from '../../simulator/trace/observed-keys.ts'
import { hasReplicaState, type NetworkView } from '../propagation/network-view.ts'
import { listHolders, listRunningNodes } from '../propagation/propagation.ts'
import { rejectsEveryWrite } from '../propagation/rejected-writes.ts'
import { hasFailedRead } from '../propagation/unreadable.ts'
import { compareReplicas, hasMarks, type ReplicaComparison } from './compare.ts'
import type { Replica } from './model.ts'

/**
 * `nodes` are the nodes that are behind. Replicas can also be equal for a bad reason: they rejected every write, or they
 * share a state that isn't the expected one, which is `incomplete` at first and `wrong` once it's overdue.
 */
export type Agreement =
  | { kind: 'agree' | 'rejected' | 'incomplete' | 'wrong' | 'unobserved' }
  | { kind: 'differ'; nodes: string[] }

export function getAgreement(network: NetworkView, at: number): Agreement {
  if (!hasReplicaState(network) || hasFailedRead(network, at)) return { kind: 'unobserved' }
  const comparison = compareReplicas(network, at)
  const lagging = new Set([...findLaggingNodes(comparison).values()].flat())
  if (lagging.size > 0)
    return { kind: 'differ', nodes: comparison.running.filter((node) => lagging.has(node)) }
  if (rejectsEveryWrite(network, at)) return { kind: 'rejected' }
  if (hasMarks(comparison)) return { kind: 'wrong' }
  if (hasUnreadKeys(network.trace.plan)) return { kind: 'unobserved' }
  const isIncomplete = comparison.items.some(
    ({ expected, replicas, expectedCount }) => expected !== '' && expectedCount < replicas.length,
  )
  return { kind: isIncomplete ? 'incomplete' : 'agree' }
}

/** Whether a node has lagged on the same item for `durationMs`. In steady traffic, nodes always lag on some item. */
function hasLaggedFor(network: NetworkView, at: number, durationMs: number): boolean {
  const current = findLaggingNodes(compareReplicas(network, at))
  const earlier = findLaggingNodes(compareReplicas(network, at - durationMs))
  return [...current].some(([item, nodes]) => nodes.some((node) => earlier.get(item)?.includes(node)))
}

/** The nodes that lack the expected state of an item on which replicas differ, by the item's label and that state. */
function findLaggingNodes({ items, running }: ReplicaComparison): Map<string, string[]> {
  const getContents = ({ state, text }: Replica) => text ?? state === 'absent'
  return new Map(
    items
      .filter(({ replicas, expectedCount }) => expectedCount < replicas.length)
      .filter(
        ({ replicas, expectedCount }) => expectedCount > 0 || new Set(replicas.map(getContents)).size > 1,
      )
      .map(({ label, expected, replicas }) => [
        `${label} ${expected}`,
        running.filter((_, index) => !replicas[index]?.isExpected),
      ]),
  )
}

/** Gossip takes a logarithmic number of rounds to spread a value. This allows 1 s for each. */
const getMaxPropagationMs = ({ propagation }: NetworkView) =>
  1000 * Math.ceil(Math.log2(propagation.nodes.length))

/** Distinguishes normal propagation delay from lasting divergence. Undefined if there's nothing to compare. */
export function getConvergence(
  network: NetworkView,
  at: number,
): 'agree' | 'propagating' | 'differ' | 'rejected' | 'wrong' | undefined {
  const { kind } = getAgreement(network, at)
  if (kind === 'unobserved' || kind === 'incomplete') return undefined
  if (kind === 'rejected' || kind === 'wrong') return kind
  if (kind === 'differ')
    return hasLaggedFor(network, at, getMaxPropagationMs(network)) ? 'differ' : 'propagating'
  const { propagation } = network
  const running = listRunningNodes(propagation, at)
  const hasState = propagation.values.some((value) => listHolders(value, at).length > 0)
  return running.length > 1 && hasState ? 'agree' : undefined
}
