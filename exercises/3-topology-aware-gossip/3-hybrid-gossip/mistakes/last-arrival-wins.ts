import {
  type FirstArrival,
  findValuesInBody,
  formatTime,
  formatType,
  formatValue,
  type Mistake,
  type Run,
  treeMessageType,
} from '#checks'
import type { EventOf } from '#trace'
import { findRouteReports } from '../checks/route-reports.ts'

export const lastArrivalWins: Mistake = {
  slug: 'last-arrival-wins',
  title: 'A later arrival overwrites the first',
  cause: "The node updates a value's delivery info on every arrival, including duplicates.",
  fix: "Record a value's delivery info when it first arrives. Don't update that info for duplicates.",
  /** Every wrong `delivered_via` matches a duplicate that arrived later. */
  evidence(run) {
    const reports = findRouteReports(run)
    const mismatches = reports.filter(({ arrival, via }) => via !== arrival.via)
    let evidence: string | undefined
    for (const { arrival, via, at, requestEventId } of mismatches) {
      const later = findDuplicates(run, arrival, requestEventId).findLast(
        (event) =>
          (run.index.sent[event.message]?.event.body.type === treeMessageType ? 'tree' : 'gossip') === via,
      )
      if (later === undefined) return undefined
      evidence ??= `${arrival.node} first received ${formatValue(arrival.value)} from ${arrival.delivery.src} at ${formatTime(arrival.delivery.at)}, via "${arrival.via}". A duplicate arrived from ${later.src} at ${formatTime(later.at)}, in ${formatType(run.index.sent[later.message]?.event.body.type)}. At ${formatTime(at)}, it reported "${via}".`
    }
    return evidence
  },
}

/** Deliveries of the same value between its first arrival and the `delivery_info` request. */
function findDuplicates(
  run: Run,
  { node, value, delivery }: FirstArrival,
  requestEventId: number,
): EventOf<'deliver'>[] {
  const values = new Set([value])
  return run.index.serverMessages
    .filter(({ event }) => event.dest === node && findValuesInBody(event.body, values).size > 0)
    .flatMap(({ deliveries }) => deliveries.filter(({ id }) => id > delivery.id && id < requestEventId))
}
