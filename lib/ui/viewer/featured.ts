import type { NetworkView } from '../models/cluster/network-view.ts'
import { hasUnusualKey, type PropagatedValue, valuesAt } from '../models/cluster/propagation.ts'

/**
 * The most instructive value written by `until`: the first of those that reached the most nodes. If the run has
 * faults, it's the slowest of them instead, because that value had to survive one.
 */
export function pickFeaturedValue(
  { propagation, trace }: NetworkView,
  until = propagation.end,
): PropagatedValue | undefined {
  const ranked = valuesAt(propagation, until)
    .map((value) => ({
      value,
      reach: value.presence.size,
      latency: trace.plan.faults.length > 0 ? measureLatency(value) : 0,
    }))
    .sort(
      (a, b) =>
        Number(hasUnusualKey(a.value)) - Number(hasUnusualKey(b.value)) ||
        b.reach - a.reach ||
        b.latency - a.latency,
    )
  return ranked[0]?.value ?? propagation.values[0]
}

function measureLatency({ presence }: PropagatedValue): number {
  const arrivals = [...presence.values()].flat().map(({ from }) => from)
  return arrivals.length === 0 ? 0 : Math.max(...arrivals) - Math.min(...arrivals)
}
