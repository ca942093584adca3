import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, findTransfers } from '../checks/seats.ts'

export const takesOldCopies: Mistake = {
  slug: 'takes-old-copies',
  title: 'An older copy replaces a newer one',
  cause:
    'Nodes tell each other how many seats each has, and whatever comes last is taken for true, also what others remember of the node itself. An older copy brings back what it has sold or given away since.',
  fix: 'Let only the node itself change what is said of it, and merge by rule, not by arrival: of two counts that only grow the greater is the newer.',
  supersedes: ['counts-each-gift'],
  /** A node has sold or given some away, and a message from another sets it back to what it had before. */
  evidence(run) {
    const seats = countSeats(run)
    if (findSales(run).length <= seats) return undefined
    const transfers = findTransfers(run)
    for (const { node, at, cause, amount, left, before, claimed } of transfers) {
      if (cause.kind !== 'deliver' || amount <= 0 || claimed <= seats) continue
      // A real gift is taken off the giver's own in the step in which it is sent.
      const sent = run.index.sent[cause.message]
      const isGift = transfers.some(
        (other) => other.node === cause.src && other.amount < 0 && other.cause.id === sent?.event.cause,
      )
      if (isGift || sent === undefined) continue
      return `${node} had ${pluralize(before, 'seat')} left. At ${formatTime(at)} a "${sent.event.body.type}" came from ${cause.src}, which gave none away, and ${node} had ${left}: what it had sold or given away was its own again.`
    }
    return undefined
  },
}
