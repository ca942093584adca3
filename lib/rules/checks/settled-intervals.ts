import { type Fault, faultTimeFields } from '../../simulator/trace/plan.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import type { Run } from './run.ts'

/** The nodes must agree from `deadline` until just before `until`, when the next write or fault starts. */
export type SettledInterval = { deadline: number; until: number }

/**
 * The deadlines that pass before a run's last write or fault. A program can't know that more will follow, so it must meet
 * a deadline "after the last write" in every pause of `withinMs`. Judging only the end would let later writes hide a bug.
 */
export function findSettledIntervals(run: Run, writes: Operation[], withinMs: number): SettledInterval[] {
  const { faults, deliveryDelays } = run.plan
  // Scripted message faults have no times.
  if (deliveryDelays !== undefined) return []
  const disturbances = [
    ...writes.map(({ invokedAt, reply }) => ({ from: invokedAt, to: reply?.at ?? Infinity })),
    ...run.events('crash', 'start').map(({ at }) => ({ from: at, to: at })),
    ...faults.map((fault) => {
      const times = getFaultTimes(fault)
      return { from: Math.min(...times), to: Math.max(...times) }
    }),
  ].sort((a, b) => a.from - b.from)
  const intervals: SettledInterval[] = []
  let deadline = withinMs
  for (const { from, to } of disturbances) {
    if (deadline < Math.min(from, run.endsAt)) intervals.push({ deadline, until: from })
    deadline = Math.max(deadline, to + withinMs)
  }
  return intervals
}

export function getFaultTimes(fault: Fault): number[] {
  return Object.entries(fault).flatMap(([field, at]) => (faultTimeFields.includes(field) ? Number(at) : []))
}
