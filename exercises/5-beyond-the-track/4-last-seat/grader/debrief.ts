import { type DebriefSpec, format, ungradedRuns } from '#checks'
import { isolateNode, partition, replicaIds } from '#scenarios'
import type { Fault } from '#trace'
import { findSales } from './checks.ts'
import { buysAt, planSale } from './scenarios.ts'

const seats = 50
const everyMs = 100
const isolation = partition('n1 isolated', 0, 2 * seats * everyMs, isolateNode(replicaIds, 'n1'))

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const sell = async (label: string, sellers: string[], faults: Fault[] = []) => {
      const buys = buysAt(sellers, everyMs, seats * everyMs, everyMs)
      const sales = findSales(await run(() => planSale(seats, buys, { faults })))
      const immediate = sales.filter(({ sent, repliedAt }) => repliedAt === sent.deliveries[0]?.at).length
      return { label, immediate, sold: sales.length }
    }
    const [spread, busy, isolated] = await Promise.all([
      sell('spread over all nodes', replicaIds),
      sell('all at n1', ['n1']),
      sell('all at n1, partitioned', ['n1'], [isolation]),
    ])
    const spreadShare = format.percent(spread.immediate / seats)
    const busyShare = format.percent(busy.immediate / seats)
    const turnedAway = format.count(seats - isolated.sold, 'buyer')
    return {
      summary:
        `You served ${spreadShare} of the buyers at once when they were spread evenly, ` +
        `and ${busyShare} when they all came to one node. ` +
        'Escrow lets a node sell its own balance without waiting for a peer.',
      table: {
        columns: [
          { heading: 'buyers' },
          { heading: 'sold at once' },
          { heading: 'after a wait' },
          { heading: 'turned away' },
        ],
        rows: [spread, busy, isolated].map(({ label, immediate, sold }) => [
          label,
          immediate,
          sold - immediate,
          seats - sold,
        ]),
      },
      ...(Math.min(spread.sold, busy.sold) < seats && ungradedRuns),
      method: `${replicaIds.length} nodes, ${seats} seats and ${seats} buyers, ${everyMs} ms apart. One run per row.`,
      limitation:
        'never overselling costs availability. ' +
        `Cut off from its peers, n1 turned away ${turnedAway} while as many seats went unsold. ` +
        'If a node dies, its balance is stranded for good.',
    }
  },
}
