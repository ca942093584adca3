import { findValuesInBody, getWrittenValues, type Mistake, observed, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient } from '#trace'
import { findTotalReports, type TotalReport } from '../checks/total-reports.ts'

export const countsEveryArrival: Mistake = {
  slug: 'counts-every-arrival',
  title: 'Duplicates count as deliveries',
  cause: 'The node counts a delivery before checking whether the value is new.',
  fix: 'Count each value the first time it arrives. Alternatively, compute the stats from the stored values.',
  /** Every reported `total` equals the number of values received, including duplicates. */
  *evidence(run) {
    const reports = findTotalReports(run)
    const mismatch = reports.find(({ reported, stored }) => reported > stored)
    if (mismatch === undefined) return
    const values = getWrittenValues(run, workload)
    const arrivals = run.index.sent
      // Other client requests, such as `delivery_info`, mention a value without delivering it.
      .filter(({ event }) => !isClient(event.src) || event.body.type === workload.writeType)
      .flatMap(({ event, deliveries }) => [...findValuesInBody(event.body, values)].flatMap(() => deliveries))
    const countArrivals = ({ node, requestEventId }: TotalReport) =>
      arrivals.filter(({ id, dest }) => dest === node && id < requestEventId).length
    if (reports.some((report) => report.reported !== countArrivals(report))) return
    const { node, operation, reported, stored } = mismatch
    yield observed(
      [operation],
      `${node} had ${pluralize(stored, 'value')} but reported total: ${reported}, which is the number of arrivals including duplicates.`,
    )
  },
}
