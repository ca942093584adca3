import { type FirstArrival, findFirstArrivals, type Run } from '#checks'
import { valueKey } from '#trace'
import { findDeliveryQueries } from './delivery-info.ts'

type RouteReport = { at: number; requestEventId: number; arrival: FirstArrival; via: unknown; hops: unknown }

/** Pairs each `delivery_info` reply with the actual first arrival. */
export function findRouteReports(run: Run): RouteReport[] {
  const arrivals = findFirstArrivals(run)
  return findDeliveryQueries(run).flatMap(
    ({ operation: { node, request, reply }, at, requestEventId }): RouteReport[] => {
      const arrival = arrivals.get(`${node} ${valueKey(request.value ?? null)}`)
      if (reply.body.type !== 'delivery_info_ok' || arrival === undefined) return []
      return [{ at, requestEventId, arrival, via: reply.body.delivered_via, hops: reply.body.hops }]
    },
  )
}
