import { cite, formatTime, type Mistake, pluralize } from '#checks'
import { findTransfers } from '../checks/seats.ts'

export const nonIdempotentTransfers: Mistake = {
  slug: 'counts-each-gift',
  title: 'Transfers are not idempotent',
  cause: 'The node adds the seats in a transfer each time the message arrives, so a duplicate creates seats.',
  fix: "Send each peer the total number of seats that you have granted it. The total never decreases, so it's safe to resend.",
  *evidence(run, finding) {
    const transfers = finding?.reason === 'oversold' ? findTransfers(run) : []
    for (const { node, at, cause, amount, seatsLeft } of transfers) {
      if (cause.kind !== 'deliver' || amount <= 0) continue
      const message = run.index.sent[cause.message]
      const grant = transfers.find((other) => other.cause.id === message?.event.cause)
      const first = transfers.find((other) => other.cause.id === message?.deliveries[0]?.id)
      if (grant?.amount !== -amount || first?.amount !== amount || first.cause === cause) continue
      // Rules out a node that overwrites its balance: it would get the same balance twice, or lower it in between.
      const wasLowered = transfers.some(
        (other) => other.node === node && other.amount < 0 && first.at <= other.at && other.at <= at,
      )
      if (first.seatsLeft !== seatsLeft && !wasLowered)
        yield cite(
          [first.cause, cause],
          `${cause.src} gave up ${pluralize(amount, 'seat')}. Its "${message?.event.body.type}" added them to ${node} at ${formatTime(first.at)}, and a duplicate added them again at ${formatTime(at)}.`,
        )
    }
  },
}
