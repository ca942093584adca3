import { isDeepStrictEqual } from 'node:util'
import { type Micros, toMicros } from '../../simulator/cluster/event-queue.ts'
import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import { type Fault, faultTimeFields, type Plan } from '../../simulator/trace/plan.ts'

/** Returns what `next` adds to `previous`, or undefined if it could change anything before `previous.until`. */
export function findPlanExtension(previous: Plan, next: Plan): PlanExtension | undefined {
  const { until: oldUntil, faults: oldFaults, operations: oldOperations, ...oldSetup } = previous
  const { until, faults, operations, ...setup } = next
  const now = toMicros(oldUntil)
  const added = operations.slice(oldOperations.length)
  const isExtension =
    // A run that stopped at time 0 hasn't started its clients yet.
    now > 0 &&
    until >= oldUntil &&
    isDeepStrictEqual(setup, oldSetup) &&
    isDeepStrictEqual(listPastFaults(faults, now), listPastFaults(oldFaults, now)) &&
    oldOperations.every(
      (old, index) => old === operations[index] || isDeepStrictEqual(old, operations[index]),
    ) &&
    added.every(({ at, notAfter = at }) => toMicros(Math.min(at, notAfter)) >= now)
  return isExtension ? { until, faults, operations: added } : undefined
}

/** The faults that have had an effect before `now`, without their later times. */
function listPastFaults(faults: Fault[], now: Micros): object[] {
  return faults.flatMap((fault) => {
    const past = Object.entries(fault).filter(
      ([field, value]) => !faultTimeFields.includes(field) || toMicros(value as number) < now,
    )
    return past.some(([field]) => faultTimeFields.includes(field)) ? [Object.fromEntries(past)] : []
  })
}
