import type { Micros } from '../cluster/event-queue.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Transitions } from './transitions.ts'

/** A cluster that stays converged for this long counts as settled. */
const settlePeriod: Micros = 1_000_000
/** Limits for programs that never settle. Replaying the schedule in the simulator reports the cause. */
const maxEvents = 20_000
const maxPending = 500

/**
 * Runs without new faults until `end`, or until the cluster has converged and stayed converged for either
 * `settlePeriod` or one more message on every active link.
 */
export function runUntilSettled(start: ClusterState, transitions: Transitions, end: Micros): ClusterState {
  let state = start
  let convergence: { since: Micros; sent: readonly number[] } | undefined
  for (let events = 0; events < maxEvents && state.pending.length < maxPending; events++) {
    const next = transitions.peekNext(state)
    if (next === undefined || next.at >= end || state.histories.some(({ effects }) => effects.hasFailed))
      break
    state = transitions.advance(state, next)
    if (!hasConverged(state)) convergence = undefined
    else if (convergence === undefined) convergence = { since: state.now, sent: state.sentPerLink }
    else if (hasSettled(state, convergence)) break
  }
  return state
}

function hasConverged({ histories, requestTimes, repliedMask, partition, now }: ClusterState): boolean {
  const [first] = histories
  return (
    repliedMask === (1 << requestTimes.length) - 1 &&
    (partition === undefined || partition.until <= now) &&
    histories.every(({ effects }) => effects.visibleState === first?.effects.visibleState)
  )
}

function hasSettled(
  { now, sentPerLink, pending }: ClusterState,
  { since, sent: before }: { since: Micros; sent: readonly number[] },
): boolean {
  if (pending.some(({ kind }) => kind === 'message')) return false
  return (
    now > since + settlePeriod ||
    sentPerLink.every((count, link) => count > (before[link] ?? 0) || before[link] === 0)
  )
}
