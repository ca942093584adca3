import { formatTime, type Mistake, pluralize } from '#checks'
import { findTotalReports } from '../checks/total-reports.ts'

export const statsOmitClientValues: Mistake = {
  slug: 'own-values-left-out',
  title: 'The stats omit values from clients',
  cause: "The node's delivery stats count values from other nodes but omit values from clients.",
  fix: "Count a client's value as a tree delivery with 0 hops, so that total equals the number of stored values.",
  evidence(run) {
    const reports = findTotalReports(run)
    const mismatch = reports.find(({ fromClients }) => fromClients > 0)
    if (
      mismatch === undefined ||
      reports.some(({ reported, stored, fromClients }) => reported !== stored - fromClients)
    )
      return undefined
    const { node, at, reported, stored, fromClients } = mismatch
    return `At ${formatTime(at)}, ${node} reported total: ${reported} but had ${pluralize(stored, 'value')}, including ${fromClients} from clients. Every total in this run omits the values from clients.`
  },
}
