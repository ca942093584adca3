import { memoizePerRun } from '../../../grading/checks/memoize-per-run.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { getFirstAppearance, type PropagatedValue } from '../cluster/propagation.ts'
import { supportsRemoval } from '../cluster/traffic.ts'

/** The time from a value's write until the last node stored it. If one hasn't yet, it's the time so far. */
export type SpreadTime = { ms: number; isComplete: boolean }

/** Only a value that is written once and never removed has a latency. */
export function hasLatencies(network: NetworkView): boolean {
  const { observe, chart } = network.trace.plan
  return chart === undefined && !(observe && 'keys' in observe) && !supportsRemoval(network)
}

export function measureSpread(value: PropagatedValue, nodes: string[], at: number): SpreadTime {
  const writtenAt = value.written?.at ?? getFirstAppearance(value)
  let lastAt = writtenAt
  for (const node of nodes) lastAt = Math.max(lastAt, value.presence.get(node)?.[0]?.from ?? Infinity)
  return { ms: Math.min(lastAt, at) - writtenAt, isComplete: lastAt <= at }
}

export const getMedian = (sorted: number[]) =>
  ((sorted[Math.floor((sorted.length - 1) / 2)] ?? 0) + (sorted[Math.floor(sorted.length / 2)] ?? 0)) / 2

/**
 * Scales that hold for the whole run, so that the table doesn't jump during playback. `unitMs` is a round number, of which
 * nine cover the latency limit or, without one, the slowest arrival. `concurrency` is how many values usually spread at once.
 */
export const getLatencyScale = memoizePerRun(({ propagation: { values }, trace }: NetworkView) => {
  const spreads = values.map((value) => measureSpread(value, [...value.presence.keys()], Infinity).ms)
  spreads.sort((a, b) => a - b)
  const slowestMs = spreads.at(-1) ?? 0
  const limitMs = trace.plan.expects?.latency?.maxMs
  const [first, last] = [
    values[0]?.written?.at ?? 0,
    values.findLast(({ written }) => written)?.written?.at ?? 0,
  ]
  return {
    maxMs: Math.max(slowestMs, limitMs ?? 0, 1),
    unitMs: roundUp(Math.max(1, (limitMs ?? slowestMs) / 9)),
    concurrency: values.length * Math.min(1, getMedian(spreads) / Math.max(1, last - first)),
  }
})

/** Rounds up to 1, 2 or 5 times a power of ten. */
function roundUp(ms: number): number {
  const power = 10 ** Math.floor(Math.log10(ms))
  return power * ([1, 2, 5].find((factor) => factor * power >= ms) ?? 10)
}
