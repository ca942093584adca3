import { pluralize, type Run, type Step, step } from '#checks'
import {
  countSeats,
  findBalanceChanges,
  findInitialShares,
  findTransfers,
  formatSeatCounts,
  type SeatTransfer,
  sum,
} from './seats.ts'

export function describeChange(
  { index }: Run,
  { node, cause, seatsBefore, seatsLeft, amount }: SeatTransfer,
): Step {
  const message = cause.kind === 'deliver' ? index.sent[cause.message] : undefined
  const action = message === undefined ? `A timer fired on ${node}.` : step.received(message).text
  const copy = message !== undefined && message.deliveries[0]?.id !== cause.id ? ' It was a duplicate.' : ''
  const sold = amount - seatsLeft + seatsBefore
  const sales = sold === 0 ? '' : `, and it sold ${pluralize(sold, 'seat')}`
  return step.event(
    cause,
    `${action}${copy} ${node}'s balance went from ${seatsBefore} to ${seatsLeft}${sales}.`,
  )
}

/** Lists the initial shares, if they don't add up to the number of seats. */
export function describeWrongSplit(run: Run): Step | undefined {
  const shares = findInitialShares(run)
  const [last, total] = [shares.at(-1), sum(shares.map(({ amount }) => amount))]
  if (last === undefined || total === countSeats(run)) return undefined
  const counts = formatSeatCounts(shares.map(({ node, amount }) => [node, amount]))
  return step.cause(
    step.event(
      last.cause,
      `After "open", the balances added up to ${total} instead of ${countSeats(run)}: ${counts}.`,
    ),
  )
}

/** The first moment at which sales and balances added up to more seats than exist. */
export function explainExtraSeats(run: Run): Step[] {
  const split = describeWrongSplit(run)
  const change = findBalanceChanges(run).find(({ claimed }) => claimed > countSeats(run))
  if (split !== undefined || change === undefined) return split ? [split] : []
  const total = `Sales and balances now added up to ${change.claimed}, but there are only ${countSeats(run)} seats.`
  // Seats in flight can hide the excess for a while, so a message that was counted twice is the better suspect.
  const gains = findTransfers(run).filter(({ amount, cause }) => amount > 0 && cause.id <= change.cause.id)
  const messages = gains.map(({ cause }) => (cause.kind === 'deliver' ? cause.message : -cause.id))
  const suspect = gains.find((_, i) => messages.indexOf(messages[i] ?? 0) < i) ?? change
  return [step.cause(describeChange(run, suspect)), step.note(change.at, total, { node: change.node })]
}

/** Finds a peer that gained fewer seats from a node than that node gave up for it, and a transfer that had no effect. */
export function explainLostSeats(run: Run, until: number): Step[] {
  const transfers = findTransfers(run).filter(({ at }) => at <= until)
  const gains = transfers.filter(({ amount }) => amount > 0)
  const grants = transfers.flatMap((change) => {
    const [message, other] =
      change.amount > 0 ? [] : run.index.serverMessages.filter(({ event }) => event.cause === change.cause.id)
    return message === undefined || other !== undefined ? [] : [{ change, message, dest: message.event.dest }]
  })
  const tally = (from: string, to: string) => ({
    given: -sum(
      grants
        .filter(({ change, dest }) => change.node === from && dest === to)
        .map(({ change }) => change.amount),
    ),
    gained: sum(
      gains
        .filter(({ node, cause }) => node === to && cause.kind === 'deliver' && cause.src === from)
        .map(({ amount }) => amount),
    ),
  })
  // The tallies mean nothing if seats move in a way that they don't capture, such as through a third node.
  const isAttributable = gains.every(({ node, cause }) => {
    const pair = cause.kind === 'deliver' ? tally(cause.src, node) : undefined
    return pair !== undefined && pair.gained <= pair.given
  })
  for (const { change, message, dest } of isAttributable ? grants.toReversed() : []) {
    const { given, gained } = tally(change.node, dest)
    const [delivery] = message.deliveries
    const hadEffect = gains.some(
      ({ cause }) => cause.kind === 'deliver' && cause.message === delivery?.message,
    )
    if (given - gained < -change.amount || hadEffect || (delivery?.at ?? 0) > until) continue
    return [
      describeChange(run, change),
      step.sent(message),
      ...(delivery ? [step.event(delivery, `${dest} received it and gained no seats.`)] : []),
      step.note(
        until,
        `In total, ${change.node} gave up ${pluralize(given, 'seat')} for ${dest}, but ${dest} gained ${gained} from it.`,
      ),
    ]
  }
  return []
}
