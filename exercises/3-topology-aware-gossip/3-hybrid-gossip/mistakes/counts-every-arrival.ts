import { findValuesInBody, formatTime, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient } from '#trace'
import { findTotalReports, type TotalReport } from '../checks/total-reports.ts'

export const countsEveryArrival: Mistake = {
  slug: 'counts-every-arrival',
  title: 'Duplicates count as deliveries',
  cause: 'The node counts a delivery before checking whether the value is new.',
  fix: 'Count each value the first time it arrives. Alternatively, compute the stats from the stored values.',
  /** Every reported `total` equals the number of values received, including duplicates. */
  evidence(run) {
    const reports = findTotalReports(run)
    const mismatch = reports.find(({ reported, stored }) => reported > stored)
    if (mismatch === undefined) return undefined
    const values = getWrittenValues(run, workload)
    const arrivalsByNode = new Map<string, { id: number; count: number }[]>()
    for (const { event, deliveries } of run.index.sent) {
      // Other client requests, such as `delivery_info`, mention a value without delivering it.
      if (isClient(event.src) && event.body.type !== workload.writeType) continue
      const count = findValuesInBody(event.body, values).size
      for (const { id, dest } of count === 0 ? [] : deliveries) {
        const arrivals = arrivalsByNode.get(dest) ?? []
        arrivalsByNode.set(dest, arrivals)
        arrivals.push({ id, count })
      }
    }
    const countArrivals = ({ node, requestEventId }: TotalReport) =>
      (arrivalsByNode.get(node) ?? []).reduce(
        (sum, { id, count }) => (id < requestEventId ? sum + count : sum),
        0,
      )
    if (reports.some((report) => report.reported !== countArrivals(report))) return undefined
    const { node, at, reported, stored } = mismatch
    return `At ${formatTime(at)}, ${node} had ${pluralize(stored, 'value')} but reported total: ${reported}. Every total in this run equals the number of arrivals, including duplicates.`
  },
}
