import { hasUnreadKeys } from '../../simulator/trace/observed-keys.ts'
import { hasReplicaState, type NetworkView } from '../propagation/network-view.ts'
import { listHolders, listRunningNodes } from '../propagation/propagation.ts'
import { rejectsEveryWrite } from '../propagation/rejected-writes.ts'
import { hasFailedRead } from '../propagation/unreadable.ts'
import { compareReplicas, hasWrongState, type ReplicaComparison } from './compare.ts'
import { areEqual, type ComparedItem } from './model.ts'
import { hasIncompleteRead } from './read-versions.ts'

/**
 * Replicas agree if their reads are equal. `nodes` are those that are behind, or all of them if we can't tell. Replicas can
 * also be equal for a bad reason: they `rejected` every write, or the run proves that their state is `wrong`.
 */
export type Agreement =
  { kind: 'agree' | 'rejected' | 'wrong' | 'unobserved' } | { kind: 'differ'; nodes: string[] }

export function getAgreement(network: NetworkView, at: number): Agreement {
  if (!hasReplicaState(network) || hasFailedRead(network, at)) return { kind: 'unobserved' }
  const comparison = compareReplicas(network, at)
  const lagging = new Set([...findLaggingNodes(comparison).values()].flat())
  if (lagging.size > 0)
    return { kind: 'differ', nodes: comparison.running.filter((node) => lagging.has(node)) }
  if (rejectsEveryWrite(network, at)) return { kind: 'rejected' }
  if (hasWrongState(comparison)) return { kind: 'wrong' }
  return { kind: hasUnreadKeys(network.trace.plan) || hasIncompleteRead(comparison) ? 'unobserved' : 'agree' }
}

/** Whether a node has lagged on the same item for `durationMs`. In steady traffic, nodes always lag on some item. */
function hasLaggedFor(network: NetworkView, at: number, durationMs: number): boolean {
  const since = at - durationMs
  const comparison = compareReplicas(network, at)
  const isUnjudged = ({ isUndecided, entries }: ComparedItem) => isUndecided && entries.length > 0
  if (comparison.items.some((item) => isUnjudged(item) && isStalled(item, comparison, since))) return true
  const current = findLaggingNodes({
    ...comparison,
    items: comparison.items.filter((item) => !isUnjudged(item)),
  })
  const earlier = findLaggingNodes(compareReplicas(network, since))
  return [...current].some(([item, nodes]) => nodes.some((node) => earlier.get(item)?.includes(node)))
}

/** Without an expected state, a node lags if it has lacked an entry for all the time that other nodes had it. */
function isStalled(
  { entries, marked }: ComparedItem,
  { running, at }: ReplicaComparison,
  since: number,
): boolean {
  if (marked) return true
  return entries
    .filter((entry) => listHolders(entry, at).length > 0 && listHolders(entry, since).length > 0)
    .some(({ presence }) =>
      running.some((node) => !presence.get(node)?.some(({ from, to }) => from <= at && since < to)),
    )
}

/** The nodes that lack the expected state of an item on which replicas differ, by the item's label and that state. */
function findLaggingNodes({ items, running }: ReplicaComparison): Map<string, string[]> {
  return new Map(
    items
      .filter(({ replicas }) => !areEqual(replicas))
      .map(({ label, expected, replicas }) => {
        const behind = running.filter((_, index) => !replicas[index]?.isExpected)
        return [`${label} ${expected}`, behind.length > 0 ? behind : running]
      }),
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
  if (kind === 'unobserved') return undefined
  if (kind === 'rejected' || kind === 'wrong') return kind
  if (kind === 'differ')
    return hasLaggedFor(network, at, getMaxPropagationMs(network)) ? 'differ' : 'propagating'
  const { propagation } = network
  const running = listRunningNodes(propagation, at)
  const hasState = propagation.values.some((value) =>
    [...value.presence.values()].some(([first]) => first && first.from <= at),
  )
  return running.length > 1 && hasState ? 'agree' : undefined
}
