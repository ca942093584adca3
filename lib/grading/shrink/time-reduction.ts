import { getFaultTimes } from '../../rules/checks/settled-intervals.ts'
import { type Fault, faultTimeFields, type Plan } from '../../simulator/trace/plan.ts'
import type { PlanReduction } from './reduction.ts'

/** A shortened interval must still fit a few round trips. */
const minIntervalMs = 300

/**
 * Shortens the intervals in which no request arrives and no fault starts or ends, to a third each time. The time that
 * the cluster has to converge after the last write or fault is left alone.
 */
export const timeReduction: PlanReduction = {
  count: (plan) => findLongIntervals(plan).length,
  keep(plan, isKept) {
    const shortened = findLongIntervals(plan).filter((_, part) => !isKept(part))
    const shift = (at: number) =>
      shortened.reduce(
        (time, { from, to }) => (at < to ? time : time - Math.floor((2 * (to - from)) / 3)),
        at,
      )
    const operations = plan.operations.map((operation) => ({
      ...operation,
      at: shift(operation.at),
      ...(operation.notAfter !== undefined && { notAfter: shift(operation.notAfter) }),
    }))
    const faults = plan.faults.map((fault) => shiftFault(fault, shift))
    const faultFreeAt = plan.faultFreeAt === undefined ? {} : { faultFreeAt: shift(plan.faultFreeAt) }
    return [{ ...plan, operations, faults, until: shift(plan.until), ...faultFreeAt }]
  },
}

function findLongIntervals({ operations, faults, faultFreeAt }: Plan): { from: number; to: number }[] {
  const requestTimes = operations.map(({ at }) => at)
  const times = [...new Set([...requestTimes, ...faults.flatMap(getFaultTimes), faultFreeAt ?? 0])].sort(
    (a, b) => a - b,
  )
  // If the plan ends with requests rather than with a fault, they may be the final reads.
  const edges = times.at(-1) === Math.max(...requestTimes) ? times.slice(0, -1) : times
  // Tasks guarantee a fault-free start, so the interval that begins at time 0 isn't shortened either.
  return edges
    .slice(1)
    .map((to, index) => ({ from: edges[index] as number, to }))
    .filter(({ from, to }) => from > 0 && to - from >= 3 * minIntervalMs)
}

function shiftFault(fault: Fault, shift: (at: number) => number): Fault {
  const fields = Object.entries(fault).map(([field, value]) => [
    field,
    faultTimeFields.includes(field) ? shift(Number(value)) : value,
  ])
  return Object.fromEntries(fields) as Fault
}
