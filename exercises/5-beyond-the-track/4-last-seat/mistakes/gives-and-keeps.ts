import { cite, formatTime, type Mistake, pluralize } from '#checks'
import { findTransfers, seatsLeftAt } from '../checks/seats.ts'

export const transfersNotDeducted: Mistake = {
  slug: 'gives-and-keeps',
  title: 'Transferred seats are not deducted',
  cause: 'A node grants seats to a peer without reducing its own balance, so both nodes sell the same seats.',
  fix: 'Your balance is your share plus seats received, minus seats granted and sold. Deduct a grant before you send it.',
  *evidence(run, finding) {
    const transfers = findTransfers(run)
    if (finding?.reason !== 'oversold' || transfers.some(({ amount }) => amount < 0)) return
    for (const { node, at, amount, cause } of transfers) {
      if (cause.kind !== 'deliver') continue
      // Gossip can restore sold seats too, so the gain must come from a reply whose sender had enough seats.
      const request = run.trace.events[run.index.sent[cause.message]?.event.cause ?? -1]
      const balance = seatsLeftAt(run, cause).get(cause.src) ?? 0
      if (request?.kind === 'deliver' && request.src === node && amount <= balance)
        yield cite(
          [cause],
          `At ${formatTime(at)}, ${node} gained ${pluralize(amount, 'seat')} from ${cause.src}, which still had ${balance}. No transfer ever reduced its sender's balance.`,
        )
    }
  },
}
