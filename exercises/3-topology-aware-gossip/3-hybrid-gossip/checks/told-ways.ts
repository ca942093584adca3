import { type FirstArrival, findFirstArrivals, type Run } from '#checks'
import { valueKey } from '#trace'
import { deliveryInfosOf } from './delivery-info.ts'

export type Told = { at: number; askedId: number; arrival: FirstArrival; via: unknown }

/** What nodes said of the way of values that other nodes had sent them. */
export function toldIn(run: Run): Told[] {
  const arrivals = findFirstArrivals(run)
  return deliveryInfosOf(run).flatMap(({ operation: { node, request, reply }, at, arrivedId }): Told[] => {
    const arrival = arrivals.get(`${node} ${valueKey(request.value ?? null)}`)
    if (reply.body.type !== 'delivery_info_ok' || arrival === undefined) return []
    return [{ at, askedId: arrivedId, arrival, via: reply.body.delivered_via }]
  })
}
