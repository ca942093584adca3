import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, findTransfers } from '../checks/seats.ts'

export const staleStateOverwrites: Mistake = {
  slug: 'takes-old-copies',
  title: 'Stale state overwrites newer state',
  cause:
    "Nodes gossip balances and the last message wins, even for the receiver's own balance. A stale copy restores seats that were sold or transferred.",
  fix: 'Let each node update only its own counters. Make them grow-only, and merge by taking the maximum.',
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
