import { formatTime, type Mistake, pluralize, type Run } from '#checks'
import { countSeats, findSales, findTransfers, seatsLeftAt, sum } from '../checks/seats.ts'

export const countsEachGift: Mistake = {
  slug: 'counts-each-gift',
  title: 'A gift is a plain message',
  cause:
    'Rights to sell are sent as "so many for you", and added by whoever gets the message. The network may deliver it twice, and then the seats are there twice; or lose it, and then nobody has them.',
  fix: 'Say how many you have given that node in all. It is a number that only grows: told twice it is the same, and lost once it can be told again.',
  evidence: (run) => countedTwice(run) ?? lostForGood(run),
}

/** A message that was delivered twice, and each time the node had more to sell. */
function countedTwice(run: Run): string | undefined {
  const gains = new Map<number, { at: number; amount: number; left: number }>()
  for (const { node, at, cause, amount, left } of findTransfers(run)) {
    if (cause.kind !== 'deliver' || amount <= 0) continue
    const first = gains.get(cause.message)
    // What is set, and not added, is the same after both.
    if (first !== undefined && first.amount === amount && first.left !== left)
      return `A "${run.index.sent[cause.message]?.event.body.type}" from ${cause.src} brought ${node} ${pluralize(first.amount, 'seat')} at ${formatTime(first.at)}. The network delivered it again at ${formatTime(at)}, and ${node} had ${amount} more.`
    gains.set(cause.message, { at, amount, left })
  }
  return undefined
}

/** A node gave seats away in a message that was dropped, and at the end so many are missing. */
function lostForGood(run: Run): string | undefined {
  const held = sum(seatsLeftAt(run, { id: Number.POSITIVE_INFINITY }).values())
  const missing = countSeats(run) - findSales(run).length - held
  // A lost answer to a forwarded sale costs a seat too. It's only a gift if such messages add to what a node has left.
  const giftTypes = new Set(
    findTransfers(run).flatMap(({ cause, before, left }) =>
      cause.kind === 'deliver' && left > before ? [run.index.sent[cause.message]?.event.body.type] : [],
    ),
  )
  for (const { node, at, cause, amount } of findTransfers(run)) {
    if (amount >= 0 || missing < -amount) continue
    const lost = run.index.serverMessages.find(
      ({ event, deliveries, drops }) =>
        event.src === node && event.cause === cause.id && deliveries.length === 0 && drops.length > 0,
    )
    if (lost === undefined || !giftTypes.has(lost.event.body.type)) continue
    return `${node} gave ${pluralize(-amount, 'seat')} away at ${formatTime(at)}, in a "${lost.event.body.type}" to ${lost.event.dest} that the network dropped. At the end ${pluralize(missing, 'seat')} had neither been sold nor ${missing === 1 ? 'was' : 'were'} with any node.`
  }
  return undefined
}
