import type { FailureExplanation } from '../explanation/steps.ts'
import type { NetworkView, ValueFlow } from '../network/network.ts'

/**
 * The moments of a run at which something happens that matters for a value: it is written, learned or forgotten, a
 * message with it is lost, a partition or a node's state changes, a step of the explanation is told, the run breaks.
 * From the value's first moment to the last; where something is missing, that is the run's end.
 */
export function findKeyframes(
  { propagation, partitions, trace }: NetworkView,
  { value, transmissions }: ValueFlow,
  why: FailureExplanation | undefined,
): number[] {
  const told = why === undefined ? [] : [...why.steps, why.violation, trace.end].map(({ at }) => at)
  const known = [...(value?.presence.values() ?? [])].flat().flatMap(({ from, to }) => [from, to])
  const lost = transmissions
    .filter(({ outcome }) => value === undefined || outcome !== 'arrives')
    .map(({ endsAt }) => endsAt)
  const own = [...told, ...known, ...(value?.written ? [value.written.at] : []), ...lost.slice(0, mostLosses)]
  const finite = own.filter(Number.isFinite)
  const [first, last] = [Math.min(...finite), Math.max(...finite)]
  const health = [...propagation.health.values()].flat().map(({ at }) => at)
  const around = [...health, ...partitions.flatMap(({ from, to }) => [from, to])]
  const all = [...finite, ...around.filter((at) => first <= at && at <= last)]
  return all.length === 0 ? [propagation.end] : all
}

/** In a storm the first ones say it all. */
const mostLosses = 60
