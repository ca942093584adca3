// The nodes of a real cluster start at different times, so their timers are out of phase. A value then often moves several
// hops within one interval, and spreads about twice as fast as in lockstep.
//
// The workload begins at time 0, so **startup** has negative times. A timer that a node sets before its start time counts
// from that time, so it fires late, as a real timer may. Nothing else waits: clocks always run, and the node handles
// messages. A reply that needs a timer does wait (see `Grader.isNetworkReliable`).
import { createRng } from '../random.ts'
import type { Plan, PlanDraft } from './plan.ts'

/** A multiple of most gossip intervals, whose phases are therefore uniform. */
export const defaultStartSpreadMs = 1000

export const maxStartSpreadMs = 60_000

/** Completes a draft. Its nodes start at different times, unless it sets `startSpreadMs` to 0. */
export function toSeededPlan(scenario: string, seed: number, draft: PlanDraft): Plan {
  return { scenario, seed, startSpreadMs: defaultStartSpreadMs, ...draft }
}

export function startsInLockstep({ startSpreadMs, nodes }: Pick<Plan, 'startSpreadMs' | 'nodes'>): boolean {
  return !startSpreadMs || nodes.length === 1
}

/** When the node's timers start, in whole ms: 0 in lockstep, and negative otherwise. */
export function getStartMs(plan: Plan, node: string): number {
  const { seed, rngIds, startSpreadMs = 0 } = plan
  if (startsInLockstep(plan)) return 0
  return -1 - Math.floor(createRng(seed, `start ${rngIds?.[node] ?? node}`)() * startSpreadMs)
}

/**
 * When the node's monotonic clock read 0, until it restarts. The origins are as far apart as the start times. A node runs
 * code before its start time, so they're all earlier by the spread, which keeps every reading from being negative.
 */
export function getClockOriginMs(plan: Plan, node: string): number {
  const { startSpreadMs = 0 } = plan
  return startsInLockstep(plan) ? 0 : getStartMs(plan, node) - startSpreadMs
}

/** The time of the run's first event. */
export function getFirstStartMs(plan: Plan): number {
  return plan.nodes.reduce((first, node) => Math.min(first, getStartMs(plan, node)), 0)
}

/** A time as a number for the learner, in JSON or the testing API. As text, it's "startup" (see common/format.ts). */
export function toPublicTime(at: number): number {
  return Math.max(0, at)
}

/** When a timer that the node sets at `at` starts counting. */
export function getTimerStartMs(plan: Plan, node: string, at: number): number {
  return at < 0 ? Math.max(at, getStartMs(plan, node)) : at
}
