import {
  type FirstArrival,
  findFirstArrivals,
  formatType,
  formatValue,
  pluralize,
  type Run,
  type Violation,
} from '#checks'
import { type Operation, valueKey } from '#trace'
import { findDeliveryQueries } from './delivery-info.ts'

type RouteReport = {
  operation: Operation
  requestEventId: number
  arrival: FirstArrival
  via: unknown
  hops: unknown
}

/** Pairs each `delivery_info` reply with the actual first arrival. */
export function findRouteReports(run: Run): RouteReport[] {
  const arrivals = findFirstArrivals(run)
  return findDeliveryQueries(run).flatMap(({ operation, requestEventId }) => {
    const { node, request, reply } = operation
    const arrival = arrivals.get(`${node} ${valueKey(request.value ?? null)}`)
    if (reply.body.type !== 'delivery_info_ok' || arrival === undefined) return []
    return { operation, requestEventId, arrival, via: reply.body.delivered_via, hops: reply.body.hops }
  })
}

/** The reply that the failure shows, if its route or hop count is wrong. */
export function findWrongReport(reports: RouteReport[], finding?: Violation): RouteReport | undefined {
  if (finding?.reason !== 'wrong-delivery-info') return undefined
  return reports.find(({ operation }) => operation.sent.reply?.event.id === finding.steps.at(-1)?.eventId)
}

export function isHopCountTooLow({ arrival, via, hops }: RouteReport): boolean {
  return via === arrival.via && typeof hops === 'number' && hops < arrival.hops
}

/** Describes the error that all of the hop counts share, if there is one. A single reply shows no pattern. */
export function describeHopPattern(reports: RouteReport[]): string | undefined {
  if (reports.length < 2) return undefined
  if (reports.every(({ hops }) => hops === reports[0]?.hops)) return 'the same'
  return reports.every(({ arrival, hops }) => hops === arrival.hops - 1) ? 'one too low' : undefined
}

export function describeHopReport({ arrival, hops }: RouteReport): string {
  return `${arrival.node} reported hops: ${hops} for ${formatValue(arrival.value)}, which arrived in ${formatType(arrival.type)} after ${pluralize(arrival.hops, 'hop')}.`
}
