import type { NetworkView } from '../text/network/network.ts'
import { type PropagatedValue, valuesAt } from '../text/propagation/propagation.ts'

/**
 * The most instructive value written by `until`: the one that reached the most nodes and, among those, took longest.
 * If the run has faults, that's a value that had to survive one.
 */
export function pickFeaturedValue(
  { propagation }: NetworkView,
  until = propagation.end,
): PropagatedValue | undefined {
  const ranked = valuesAt(propagation, until)
    .map((value) => ({ value, reach: value.presence.size, latency: measureLatency(value) }))
    .sort((a, b) => b.reach - a.reach || b.latency - a.latency)
  return ranked[0]?.value ?? propagation.values[0]
}

function measureLatency({ presence }: PropagatedValue): number {
  const arrivals = [...presence.values()].flat().map(({ from }) => from)
  return arrivals.length === 0 ? 0 : Math.max(...arrivals) - Math.min(...arrivals)
}
