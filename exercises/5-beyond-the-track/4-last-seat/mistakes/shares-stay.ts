import { cite, type Mistake } from '#checks'
import { findBuyRequests, formatSeatCounts, seatsLeftAt } from '../checks/seats.ts'

export const noRebalancing: Mistake = {
  slug: 'shares-stay',
  title: 'Seats are never rebalanced',
  cause: 'Each node sells its share and then rejects buyers, even though its peers have unsold seats.',
  fix: 'When a node runs out of seats, it should request more from its peers before rejecting a buyer.',
  *evidence(run, finding) {
    if (finding?.reason !== 'rejected-with-seats-left') return
    const buy = findBuyRequests(run).find(
      ({ outcome, repliedAt }) => outcome === 'rejected' && repliedAt === finding.at,
    )
    const balances = buy && seatsLeftAt(run, buy.sent.event)
    if (buy !== undefined && balances?.get(buy.node) === 0 && run.index.serverMessages.length === 0)
      yield cite(
        [buy],
        `${buy.node} rejected ${buy.client} while its peers had seats: ${formatSeatCounts(balances)}. The nodes exchanged no messages in this run.`,
      )
  },
  isRefutedBy: (run) => run.index.serverMessages.length > 0,
}
