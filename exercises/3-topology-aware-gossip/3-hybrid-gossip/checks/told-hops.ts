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
import { deliveryInfosOf } from './delivery-info.ts'

export type Told = { at: number; arrival: FirstArrival; hops: number }

/** What nodes said of the hops of values that other nodes had sent them. */
export function toldIn(run: Run): Told[] {
  const arrivals = findFirstArrivals(run)
  return deliveryInfosOf(run).flatMap(({ operation: { node, request, reply }, at }): Told[] => {
    const arrival = arrivals.get(`${node} ${valueKey(request.value ?? null)}`)
    const { type, hops } = reply.body
    if (type !== 'delivery_info_ok' || typeof hops !== 'number') return []
    return arrival?.from === undefined ? [] : [{ at, arrival, hops }]
  })
}

export function sentence({ at, arrival: { node, value, from, hops: right, type }, hops }: Told): string {
  return `At ${formatTime(at)} ${node} told ${pluralize(hops, 'hop')} for ${formatValue(value)}. It first came from ${from}, in ${formatType(type)}, and had made ${pluralize(right, 'hop')} then.`
}
