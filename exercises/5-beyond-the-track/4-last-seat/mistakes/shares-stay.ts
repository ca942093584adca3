import { formatTime, type Mistake } from '#checks'
import { findBuyRequests, findTransfers, formatSeatCounts, seatsLeftAt } from '../checks/seats.ts'

export const noRebalancing: Mistake = {
  slug: 'shares-stay',
  title: 'Seats are never rebalanced',
  cause: 'Each node sells its share and then rejects buyers, even though its peers have unsold seats.',
  fix: 'When a node runs out of seats, it should request more from its peers before rejecting a buyer.',
  evidence(run) {
    if (findTransfers(run).length > 0) return undefined
    for (const { outcome, sent, node, client, repliedAt } of findBuyRequests(run)) {
      const rejection = sent.reply?.event
      if (outcome !== 'rejected' || rejection === undefined) continue
      const peersWithSeats = [...seatsLeftAt(run, rejection)].filter(
        ([other, balance]) => other !== node && balance > 0,
      )
      const hasContactedPeers = run.index.serverMessages.some(
        ({ event }) => event.src === node && event.cause === sent.deliveries[0]?.id,
      )
      if (peersWithSeats.length === 0 || hasContactedPeers) continue
      return `${node} rejected ${client} at ${formatTime(repliedAt)} without asking its peers, which had seats left: ${formatSeatCounts(peersWithSeats)}. No seat was ever transferred.`
    }
    return undefined
  },
}
