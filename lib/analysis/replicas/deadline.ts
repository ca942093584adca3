import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import type { Fault } from '../../simulator/trace/plan.ts'
import type { NetworkView } from '../propagation/network-view.ts'

/**
 * Returns a function that says when all replicas must hold the expected state of a value or key, given the last time that
 * it changed. The result is simulated ms, or Infinity if the task sets no deadline or a fault is still in effect.
 *
 * A graded run has one deadline, after all of its writes and faults, so it's never earlier than a check's own. A
 * playground may have steady traffic, so each value gets its own.
 */
export function createDeadline(network: NetworkView, at: number): (getChangedAt: () => number) => number {
  if (!network.isLive) return () => getGradedDeadline(network)
  const { faults, expects: { convergeWithinMs = Infinity } = {} } = network.trace.plan
  const begun = faults.filter((fault) => ('at' in fault ? fault.at : fault.from) <= at)
  const healedAt = Math.max(getUnblockTime(network, at), ...begun.map((fault) => getFaultEnd(fault, at)))
  return (getChangedAt) => Math.max(healedAt, getChangedAt()) + convergeWithinMs
}

function getFaultFreeTime({ trace: { plan, events } }: NetworkView): number {
  return Math.max(
    plan.faultFreeAt ?? 0,
    events.findLast(({ kind }) => kind === 'crash')?.at ?? 0,
    ...plan.faults.map((fault) => getFaultEnd(fault, plan.until)),
  )
}

const getGradedDeadline = memoizePerRun((network: NetworkView) => {
  const { plan, end } = network.trace
  const { convergeWithinMs = Infinity, convergesByEnd } = plan.expects ?? {}
  // Requests without fields, such as `gossip_stats`, only read. A `heal` is the exception.
  const updates = network.index.operations.filter(
    ({ request: { type } }) =>
      type === 'heal' ||
      (type !== plan.observe?.request.type && Object.keys(plan.contract[type] ?? {}).length > 0),
  )
  const quietAt = updates.reduce(
    (latest, { reply, invokedAt }) => Math.max(latest, reply?.at ?? invokedAt),
    getFaultFreeTime(network),
  )
  const deadline = quietAt + convergeWithinMs
  // A run ends early if it runs out of events, and nothing can change after that.
  const isDecided = end.kind === 'finished' && (convergesByEnd || deadline <= plan.until)
  return isDecided ? Math.min(deadline, end.at) : deadline
})

/** When the fault last disturbs the cluster. A node that stays down, or a slow network, doesn't prevent convergence. */
function getFaultEnd(fault: Fault, now: number): number {
  switch (fault.kind) {
    case 'crash':
      return fault.restartAt !== undefined && fault.restartAt <= now ? fault.restartAt : fault.at
    case 'partition':
    case 'pause':
    case 'loss':
      return fault.to
    case 'latency':
    case 'crash-after-sending':
      return fault.from
    case 'clock-step':
    case 'drop-message':
    case 'duplicate-message':
      return fault.at
  }
}

/** In task 3.4, clients partition the cluster by telling nodes to block their peers. */
function getUnblockTime({ index, trace }: NetworkView, at: number): number {
  if (!('partition' in trace.plan.contract)) return 0
  const unblockTimes = new Map<string, number>()
  for (const { request, node, invokedAt } of index.operations) {
    if (invokedAt > at || (request.type !== 'partition' && request.type !== 'heal')) continue
    unblockTimes.set(
      node,
      Array.isArray(request.blocked) && request.blocked.length > 0 ? Infinity : invokedAt,
    )
  }
  return Math.max(0, ...unblockTimes.values())
}
