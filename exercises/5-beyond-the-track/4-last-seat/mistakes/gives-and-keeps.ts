import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, findTransfers, seatsLeftAt } from '../checks/seats.ts'

export const transfersNotDeducted: Mistake = {
  slug: 'gives-and-keeps',
  title: 'Transferred seats are not deducted',
  cause: 'A node grants seats to a peer without reducing its own balance, so both nodes sell the same seats.',
  fix: 'Your balance is your share plus seats received, minus seats granted and sold. Deduct a grant before you send it.',
  supersedes: ['takes-old-copies', 'counts-each-gift'],
  evidence(run) {
    const transfers = findTransfers(run)
    const gain = transfers.find(({ cause, amount }) => cause.kind === 'deliver' && amount > 0)
    if (gain?.cause.kind !== 'deliver' || transfers.some(({ amount }) => amount < 0)) return undefined
    if (findSales(run).length <= countSeats(run)) return undefined
    const { node, at, amount, cause } = gain
    const senderBalance = seatsLeftAt(run, cause).get(cause.src) ?? 0
    return `At ${formatTime(at)}, ${node} received ${pluralize(amount, 'seat')} from ${cause.src}, which still had ${senderBalance}. No transfer ever reduced its sender's balance.`
  },
}
