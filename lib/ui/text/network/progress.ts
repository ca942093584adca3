import type { Plan } from '../../../simulator/trace/plan.ts'
import { findLatencyFault } from '../../models/cluster/active-faults.ts'
import type { ValueTransmission } from '../../models/cluster/value-flow.ts'

/** An overdue message waits just short of its receiver, which may be paused. */
const maxEstimatedProgress = 0.9

/** How far a message has traveled, from 0 to 1. If the trace ends before it arrives, that's an estimate. */
export function getProgress(plan: Plan, { from, to, sentAt, endsAt }: ValueTransmission, at: number): number {
  if (Number.isFinite(endsAt)) return at >= endsAt ? 1 : (at - sentAt) / (endsAt - sentAt)
  const latency = findLatencyFault(plan, sentAt) ?? plan.links?.[`${from}>${to}`] ?? plan.latency
  const expectedMs =
    latency.kind === 'uniform'
      ? (latency.min + latency.max) / 2
      : latency.kind === 'constant'
        ? latency.ms
        : latency.mean
  return Math.min(maxEstimatedProgress, (at - sentAt) / Math.max(expectedMs, 1))
}
