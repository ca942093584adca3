import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, findTransfers } from '../checks/seats.ts'

export const staleStateOverwrites: Mistake = {
  slug: 'takes-old-copies',
  title: 'Stale state overwrites newer state',
  cause:
    'The node overwrites seat balances, including its own, with those in the latest gossip message. A stale message then restores seats that were sold or transferred.',
  fix: 'Use grow-only counters, each incremented by a single node. Merge copies of a counter by taking the maximum.',
  supersedes: ['counts-each-gift'],
  evidence(run) {
    const seats = countSeats(run)
    if (findSales(run).length <= seats) return undefined
    const transfers = findTransfers(run)
    for (const { node, at, cause, amount, seatsLeft, seatsBefore, claimed } of transfers) {
      if (cause.kind !== 'deliver' || amount <= 0 || claimed <= seats) continue
      // A real transfer reduces the sender's balance in the handler that sends it.
      const sent = run.index.sent[cause.message]
      const isRealTransfer = transfers.some(
        (other) => other.node === cause.src && other.amount < 0 && other.cause.id === sent?.event.cause,
      )
      if (isRealTransfer || sent === undefined) continue
      return `At ${formatTime(at)}, a "${sent.event.body.type}" from ${cause.src} took ${node} from ${pluralize(seatsBefore, 'seat')} to ${seatsLeft}, although ${cause.src} hadn't transferred any.`
    }
    return undefined
  },
}
