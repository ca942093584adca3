import { formatTime, type Mistake, pluralize, type Run } from '#checks'
import { countSeats, findSales, findTransfers, seatsLeftAt, sum } from '../checks/seats.ts'

export const nonIdempotentTransfers: Mistake = {
  slug: 'counts-each-gift',
  title: 'Transfers are not idempotent',
  cause:
    'Seats are transferred as increments, so a duplicated message creates seats and a lost message destroys them.',
  fix: "Send each peer the total number of seats that you have granted it. The total never decreases, so it's safe to resend.",
  evidence: (run) => detectDuplicatedTransfer(run) ?? detectLostTransfer(run),
}

function detectDuplicatedTransfer(run: Run): string | undefined {
  const gains = new Map<number, { at: number; amount: number; seatsLeft: number }>()
  for (const { node, at, cause, amount, seatsLeft } of findTransfers(run)) {
    if (cause.kind !== 'deliver' || amount <= 0) continue
    const first = gains.get(cause.message)
    // An assignment, unlike an increment, would leave the same balance both times.
    if (first !== undefined && first.amount === amount && first.seatsLeft !== seatsLeft)
      return `A "${run.index.sent[cause.message]?.event.body.type}" from ${cause.src} gave ${node} ${pluralize(first.amount, 'seat')} at ${formatTime(first.at)}. A duplicate arrived at ${formatTime(at)} and added ${amount} more.`
    gains.set(cause.message, { at, amount, seatsLeft })
  }
  return undefined
}

function detectLostTransfer(run: Run): string | undefined {
  const unsold = sum(seatsLeftAt(run, { id: Number.POSITIVE_INFINITY }).values())
  const missing = countSeats(run) - findSales(run).length - unsold
  // A lost reply to a forwarded purchase also loses a seat, so consider only message types that raise a balance.
  const transferTypes = new Set(
    findTransfers(run).flatMap(({ cause, seatsBefore, seatsLeft }) =>
      cause.kind === 'deliver' && seatsLeft > seatsBefore
        ? [run.index.sent[cause.message]?.event.body.type]
        : [],
    ),
  )
  for (const { node, at, cause, amount } of findTransfers(run)) {
    if (amount >= 0 || missing < -amount) continue
    const lost = run.index.serverMessages.find(
      ({ event, deliveries, drops }) =>
        event.src === node && event.cause === cause.id && deliveries.length === 0 && drops.length > 0,
    )
    if (lost === undefined || !transferTypes.has(lost.event.body.type)) continue
    return `${node} transferred ${pluralize(-amount, 'seat')} to ${lost.event.dest} at ${formatTime(at)}, but the network dropped the "${lost.event.body.type}". The run ended with ${pluralize(missing, 'seat')} unaccounted for.`
  }
  return undefined
}
