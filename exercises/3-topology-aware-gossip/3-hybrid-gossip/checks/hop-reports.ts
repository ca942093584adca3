import { type FirstArrival, formatTime, formatType, formatValue, pluralize, type Run } from '#checks'
import { findRouteReports } from './route-reports.ts'

type HopReport = { at: number; arrival: FirstArrival; hops: number }

/** Pairs each reported hop count with the actual first arrival. Skips values that came from clients. */
export function findHopReports(run: Run): HopReport[] {
  return findRouteReports(run).flatMap(({ at, arrival, hops }) =>
    typeof hops === 'number' && arrival.from !== undefined ? { at, arrival, hops } : [],
  )
}

export function describeHopReport({ at, arrival, hops }: HopReport): string {
  return `At ${formatTime(at)}, ${arrival.node} reported ${pluralize(hops, 'hop')} for ${formatValue(arrival.value)}, which first arrived from ${arrival.from} in ${formatType(arrival.type)} after ${pluralize(arrival.hops, 'hop')}.`
}
