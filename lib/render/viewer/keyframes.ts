import type { ExplainedFailure } from '../../analysis/propagation/failure.ts'
import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import type { ValueFlow } from '../../analysis/propagation/value-flow.ts'
import type { Timeline } from './timeline.ts'

/**
 * The times that playback steps through: when the value is written, learned, forgotten or lost, each explanation
 * step, any faults in between, and the start of any fault that's already in effect. A failed run also includes its
 * end.
 */
export function findKeyframes(
  { propagation, partitions, trace }: NetworkView,
  { value, transmissions }: ValueFlow,
  focus: ExplainedFailure | undefined,
): number[] {
  const failureTimes = focus === undefined ? [] : [...listFailureTimes(focus), trace.end.at]
  const presenceTimes = [...(value?.presence.values() ?? [])].flat().flatMap(({ from, to }) => [from, to])
  const lossTimes = transmissions
    .filter(({ outcome }) => value === undefined || outcome !== 'arrives')
    .map(({ endsAt }) => endsAt)
  const times = [
    ...failureTimes,
    ...presenceTimes,
    ...(value?.written ? [value.written.at] : []),
    ...lossTimes.slice(0, maxLosses),
  ]
  const finite = times.filter(Number.isFinite)
  if (finite.length === 0) return [propagation.end]
  const first = Math.min(...finite)
  const last = Math.max(...finite)
  const activeFaultStarts = [
    ...partitions.filter(({ from, to }) => from < first && first < to).map(({ from }) => from),
    ...[...propagation.health.values()].flatMap((changes) => {
      const change = changes.findLast(({ at }) => at < first)
      return change && change.state !== 'up' ? change.at : []
    }),
  ]
  const start = Math.min(first, ...activeFaultStarts)
  const healthTimes = [...propagation.health.values()].flat().map(({ at }) => at)
  const faultTimes = [...healthTimes, ...partitions.flatMap(({ from, to }) => [from, to])]
  return [...finite, ...faultTimes.filter((at) => start <= at && at <= last)]
}

export const listFailureTimes = ({ explanation, at }: ExplainedFailure) => [
  ...explanation.events.map((event) => event.at),
  at,
]

/** Covers the run since time 0, to scale, so that its markers don't jump as the run grows. */
export function buildLiveTimeline(network: NetworkView, flow: ValueFlow): Timeline {
  const { propagation, partitions } = network
  const { values, health, end } = propagation
  const times = new Set([
    0,
    ...findKeyframes(network, flow, undefined),
    ...values.flatMap(({ written }) => written?.at ?? []),
    ...partitions.flatMap(({ from, to }) => [from, to]),
    ...[...health.values()].flat().map(({ at }) => at),
    end,
  ])
  return [...times]
    .filter((at) => at === end || (0 <= at && at < end))
    .sort((a, b) => a - b)
    .map((at) => ({ at, position: at === end ? 1 : at / end }))
}

/** Keeps a retry storm from flooding the timeline. */
const maxLosses = 60
