import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, findTransfers, seatsLeftAt } from '../checks/seats.ts'

export const givesAndKeeps: Mistake = {
  slug: 'gives-and-keeps',
  title: 'What was given away is still sold',
  cause:
    'A node gives another some of its seats, and goes on selling as if it still had them: what it gave is not taken off its own.',
  fix: 'What is yours is your share, and all that was given to you, less all that you gave away and sold. Take a gift off before you send it.',
  supersedes: ['takes-old-copies', 'counts-each-gift'],
  /** Nodes got seats from others, and in the whole run no node ever had fewer but by selling. */
  evidence(run) {
    const transfers = findTransfers(run)
    const gain = transfers.find(({ cause, amount }) => cause.kind === 'deliver' && amount > 0)
    if (gain?.cause.kind !== 'deliver' || transfers.some(({ amount }) => amount < 0)) return undefined
    if (findSales(run).length <= countSeats(run)) return undefined
    const { node, at, amount, cause } = gain
    const kept = seatsLeftAt(run, cause).get(cause.src) ?? 0
    return `At ${formatTime(at)} ${node} had ${pluralize(amount, 'seat')} more, from ${cause.src}, which still had ${kept} itself. In the whole run no node had fewer to sell after giving some away.`
  },
}
