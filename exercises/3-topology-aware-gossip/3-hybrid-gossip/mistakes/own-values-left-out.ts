import { type Mistake, observed, pluralize, type Run } from '#checks'
import { findTotalReports } from '../checks/total-reports.ts'

export const statsOmitClientValues: Mistake = {
  slug: 'own-values-left-out',
  title: 'The stats omit values from clients',
  cause: "The node's delivery stats count values from other nodes but omit values from clients.",
  fix: "Count a client's value as a tree delivery with 0 hops, so that total equals the number of stored values.",
  *evidence(run) {
    const mismatch = findTotalReports(run).find(({ fromClients }) => fromClients > 0)
    if (mismatch === undefined || hasOtherTotal(run)) return
    const { node, operation, reported, stored, fromClients } = mismatch
    yield observed(
      [operation],
      `${node} reported total: ${reported} but had ${pluralize(stored, 'value')}, including ${fromClients} from clients.`,
    )
  },
  // On a single node, stats that count nothing at all look the same.
  isRefutedBy: hasOtherTotal,
}

function hasOtherTotal(run: Run): boolean {
  return findTotalReports(run).some(({ reported, stored, fromClients }) => reported !== stored - fromClients)
}
