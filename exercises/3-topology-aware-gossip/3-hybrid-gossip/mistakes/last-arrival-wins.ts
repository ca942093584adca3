import { cite, findSendsTo, formatTime, formatValue, type Mistake, treeMessageType } from '#checks'
import { findRouteReports, findWrongReport } from '../checks/route-reports.ts'

export const lastArrivalWins: Mistake = {
  slug: 'last-arrival-wins',
  title: 'A later arrival overwrites the first',
  cause: "The node updates a value's delivery info on every arrival, including duplicates.",
  fix: "Record a value's delivery info when it first arrives. Don't update that info for duplicates.",
  *evidence(run, finding) {
    const reports = findRouteReports(run)
    const wrong = findWrongReport(reports, finding)
    if (wrong === undefined || wrong.via === wrong.arrival.via) return
    const findDuplicate = ({ arrival, via, requestEventId }: typeof wrong) =>
      findSendsTo(run, arrival.value, arrival.node)
        .filter(({ event }) => (event.body.type === treeMessageType ? 'tree' : 'gossip') === via)
        .flatMap(({ deliveries }) => deliveries)
        .findLast(({ id }) => id > arrival.delivery.id && id < requestEventId)
    const { node, value, via, delivery } = wrong.arrival
    // A node that never reports this route correctly may be mislabeling it from the start.
    if (!reports.some((report) => report.via === via && report.arrival.via === via)) return
    if (reports.some((report) => report.via !== report.arrival.via && !findDuplicate(report))) return
    const duplicate = findDuplicate(wrong)
    if (duplicate === undefined) return
    yield cite(
      [delivery, duplicate, wrong.operation],
      `${node} first received ${formatValue(value)} via "${via}" at ${formatTime(delivery.at)}. It reported "${wrong.via}", the route of a duplicate that arrived at ${formatTime(duplicate.at)}.`,
    )
  },
}
