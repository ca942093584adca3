import { formatNumber, formatTime, type Mistake } from '#checks'
import { findStoreWrites } from '#trace'
import { report, requests } from '../bounds.ts'
import { costReports } from '../checks/cost-reports.ts'
import { Holdings } from '../checks/holdings.ts'
import { toldInstead } from '../checks/reported-counts.ts'

export const ownKeysOnly: Mistake = {
  slug: 'own-keys-only',
  title: 'Keys that came from other nodes are not counted',
  cause: 'keys_stored counts the keys that this node’s own clients wrote, not those that it holds.',
  fix: 'keys_stored is the size of the store, wherever its entries came from.',
  /** Every `keys_stored` of the run counts only the keys that clients wrote at that very node. */
  evidence(run) {
    if (new Holdings(run).keys.length === 0) return undefined
    const writes = findStoreWrites(run.index, requests)
    const own = (node: string, id: number) =>
      new Set(writes.filter((write) => write.node === node && write.received.id < id).map(({ key }) => key))
        .size
    const clearest = toldInstead(costReports(run, report, requests), 'keys_stored', own)
    if (clearest === undefined) return undefined
    const { node, asked, told, truth } = clearest
    return `At ${formatTime(asked.at)} ${node} held ${formatNumber(truth)} keys; clients had written ${formatNumber(told)} of them at ${node} itself, the others came from other nodes. Its keys_stored was ${formatNumber(told)}; so it was in every report.`
  },
}
