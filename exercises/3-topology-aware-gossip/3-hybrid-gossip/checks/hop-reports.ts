import {
  type FirstArrival,
  findFirstArrivals,
  formatTime,
  formatType,
  formatValue,
  pluralize,
  type Run,
} from '#checks'
import { valueKey } from '#trace'
import { findDeliveryQueries } from './delivery-info.ts'

type HopReport = { at: number; arrival: FirstArrival; hops: number }

/** Pairs each reported hop count with the actual first arrival. Skips values that came from clients. */
export function findHopReports(run: Run): HopReport[] {
  const arrivals = findFirstArrivals(run)
  return findDeliveryQueries(run).flatMap(({ operation: { node, request, reply }, at }): HopReport[] => {
    const arrival = arrivals.get(`${node} ${valueKey(request.value ?? null)}`)
    const { type, hops } = reply.body
    if (type !== 'delivery_info_ok' || typeof hops !== 'number') return []
    return arrival?.from === undefined ? [] : [{ at, arrival, hops }]
  })
}

export function describeHopReport({ at, arrival, hops }: HopReport): string {
  return `At ${formatTime(at)}, ${arrival.node} reported ${pluralize(hops, 'hop')} for ${formatValue(arrival.value)}, which first arrived from ${arrival.from} in ${formatType(arrival.type)} after ${pluralize(arrival.hops, 'hop')}.`
}
