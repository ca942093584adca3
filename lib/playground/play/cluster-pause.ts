import { advancePlan, maxMs, requireNumber } from '../../rules/scenarios/live-plan.ts'
import type { Fault, Plan } from '../../simulator/trace/plan.ts'

/**
 * Pauses every node for `ms`. Days of gossip are too much to simulate, but a pause costs nothing. Afterward, every clock
 * has moved on and each overdue timer fires once, so it outlasts any deadline that isn't a count of ticks.
 */
export function pauseCluster(plan: Plan, ms: number): Plan {
  const from = plan.until
  const to = plan.until + ms
  // Leaves room for the rest of the run, so that its plan file stays valid.
  requireNumber('The end of the pause, in ms,', to, 0, maxMs / 2)
  const later = advancePlan(plan, ms + 1)
  const pauses = plan.nodes.map((node): Fault => ({ kind: 'pause', node, from, to }))
  return { ...later, faults: [...later.faults, ...pauses] }
}

/** The harness would go on polling throughout the pause. */
export const canPauseCluster = ({ polls = [] }: Plan) => polls.length === 0

/** The intervals in which all nodes pause and resume together, without overlaps. */
export function listClusterPauses({ faults, nodes }: Plan): { from: number; to: number }[] {
  const pauses = faults.filter((fault) => fault.kind === 'pause')
  const intervals: { from: number; to: number }[] = []
  for (const { from, to } of pauses) {
    const paused = new Set(
      pauses.filter((other) => other.from === from && other.to === to).map(({ node }) => node),
    )
    if (paused.size === nodes.length && from >= (intervals.at(-1)?.to ?? 0)) intervals.push({ from, to })
  }
  return intervals
}

export const getPausedMs = (plan: Plan) =>
  listClusterPauses(plan).reduce((total, { from, to }) => total + to - from, 0)
