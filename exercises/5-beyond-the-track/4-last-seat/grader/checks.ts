import {
  fail,
  failRequest,
  format,
  groupBy,
  maxBy,
  memoizePerRun,
  type Run,
  type Step,
  skip,
  step,
  sum,
} from '#checks'
import { isClient, type Operation, type TraceEvent } from '#trace'

export const buyerTimeoutMs = 1000

export function* neverOversells(run: Run) {
  // A negative balance comes first, because it shows where a node gave away seats that it didn't own.
  for (const transfer of findTransfers(run).filter(({ balance }) => balance < 0))
    yield fail({
      reason: 'negative-balance',
      message: `${transfer.node} had ${transfer.balance} seats left. The count must never be negative.`,
      actual: transfer.balance,
      steps: [describeChange(transfer)],
    })
  const seats = countSeats(run)
  const sales = findSales(run)
  const validSales = sales.slice(0, seats)
  const excessSale = sales[seats]
  if (excessSale) {
    const split = describeWrongSplit(run)
    const counts = formatCounts(run, (seller) => validSales.filter(({ node }) => node === seller).length)
    yield failRequest(excessSale, {
      // A separate reason stops the shrinker from reducing another bug to a wrong initial split.
      reason: split ? 'oversold-from-start' : 'oversold',
      message: `The nodes sold ${format.count(sales.length, 'seat')}, but there were only ${seats}.`,
      at: excessSale.repliedAt,
      expected: seats,
      actual: sales.length,
      steps: [
        ...(split ? [split] : explainExtraSeats(run)),
        describePartitionAt(run, excessSale.repliedAt),
        step.note(validSales.at(-1)?.repliedAt ?? 0, `All seats were sold: ${counts}.`),
      ],
    })
  }
}

export function* servesLoneBuyers(run: Run) {
  const seats = countSeats(run)
  const buys = findBuys(run)
  const sales = findSales(run)
  for (const buy of findEarlyRejections(run)) {
    const { node, client, invokedAt, repliedAt, sent } = buy
    if (buys.some((other) => other !== buy && other.repliedAt > invokedAt && other.invokedAt < repliedAt))
      continue
    const sold = sales.filter((sale) => sale.repliedAt < repliedAt).length
    const split = describeWrongSplit(run)
    const lateGain = findTransfers(run)
      .filter((transfer) => transfer.node === node && transfer.amount > 0)
      .find(({ at }) => at > repliedAt && at < invokedAt + buyerTimeoutMs)
    yield fail({
      reason: split ? 'rejected-after-wrong-split' : 'rejected-with-seats-left',
      message: `${node} rejected ${client} with only ${sold} of ${format.count(seats, 'seat')} sold.`,
      at: repliedAt,
      steps: [
        split,
        ...explainLostSeats(run, repliedAt),
        step.requested(buy),
        describeOvertakenRequest(run, buy),
        step.replied(buy),
        step.note(repliedAt, describeBalances(run, seats - sold, sent.reply?.event), { node }),
        lateGain && describeChange(lateGain),
      ],
    })
  }
}

/** A message that the seller sent during the purchase, that arrived after a later one, and that the peer didn't act on. */
function describeOvertakenRequest(run: Run, { node, invokedAt, repliedAt }: Buy): Step | undefined {
  const messages = run.messages({ from: node, since: invokedAt, before: repliedAt })
  for (const message of messages) {
    const { id, dest } = message.event
    const [arrival] = message.deliveries
    if (arrival === undefined || run.trace.events.some(({ cause }) => cause === arrival.id)) continue
    const later = messages.find(
      ({ event, deliveries }) =>
        event.dest === dest && event.id > id && deliveries.some((delivery) => delivery.id < arrival.id),
    )
    if (later === undefined) continue
    const overtaking = `${node} sent ${format.type(later.event.body.type)} later, but that arrived first`
    return step.event(arrival, `${step.received(message).text} ${overtaking}. ${dest} sent nothing back.`)
  }
  return undefined
}

/** A sale has stalled if it turns buyers away for this long. */
const stalledMs = 6000

export function* sellsOut(run: Run) {
  const seats = countSeats(run)
  const buys = findBuys(run)
  const sales = findSales(run)
  if (sales.length >= Math.min(seats, buys.length)) return
  const lastSale = sales.at(-1)
  const at = lastSale?.repliedAt ?? 0
  // The task sets no pace, and a limit run moves too many seats to wait for a slow program.
  if (run.plan.limit && buys.every(({ invokedAt }) => invokedAt < at + stalledMs)) {
    yield skip('the nodes were still selling when the buyers stopped')
    return
  }
  const unserved = buys.filter(({ outcome }) => outcome !== 'sold')
  const laterBuys = unserved.filter(({ invokedAt }) => invokedAt > at)
  const example = laterBuys[0] ?? unserved.at(-1)
  const areSeatsLost = sum(run.nodes.map(getBalances(run))) === 0
  yield fail({
    reason: areSeatsLost ? 'seats-lost' : 'seats-unsold',
    message:
      `The nodes sold only ${sales.length} of ${format.count(seats, 'seat')}, ` +
      `then turned away ${format.count(laterBuys.length, 'buyer')}.`,
    at,
    expected: seats,
    actual: sales.length,
    steps: [
      describeWrongSplit(run),
      ...explainLostSeats(run, run.trace.end.at),
      lastSale && step.replied(lastSale),
      example && step.replied(example),
      step.note(run.trace.end.at, describeBalances(run, seats - sales.length)),
    ],
  })
}

/** A node's share only has to serve its own buyers. */
export const sellsOwnShares = (run: Run) => checkPartitionSales(run, Math.min)

/** A node's share has to serve buyers anywhere on its side. */
export const sellsPooledShares = (run: Run) => checkPartitionSales(run, (share) => share)

/** Given enough buyers, each side of a partition must sell the sum of its nodes' quotas. */
function* checkPartitionSales(run: Run, getQuota: (share: number, buyers: number) => number) {
  const share = Math.floor(countSeats(run) / run.nodes.length)
  for (const { from, to, links } of run.partitions) {
    const sides = groupBy(run.nodes, (node) => run.nodes.find((other) => !links.has(`${other}>${node}`)))
    for (const side of sides.values()) {
      const buys = findBuys(run).filter(
        ({ node, invokedAt }) => side.includes(node) && from <= invokedAt && invokedAt < to,
      )
      const quotas = side.map((seller) => getQuota(share, buys.filter(({ node }) => node === seller).length))
      const expected = Math.min(sum(quotas), buys.length)
      const sold = buys.filter(({ outcome, repliedAt }) => outcome === 'sold' && repliedAt < to).length
      if (sold >= expected) continue
      const rejected = buys.find(({ outcome }) => outcome === 'rejected')
      const example = rejected ?? buys.find(({ repliedAt }) => repliedAt >= to)
      const interval = `from ${format.time(from)} to ${format.time(to)}`
      const buyers = format.count(buys.length, 'buyer')
      yield fail({
        reason: 'share-unsold-in-partition',
        message:
          `While partitioned ${interval}, ${format.list(side)} had ${buyers} ` +
          `but sold ${sold} of the expected ${format.count(expected, 'seat')}.`,
        at: rejected?.repliedAt ?? from,
        expected,
        actual: sold,
        steps: [
          describePartitionAt(run, from),
          example && step.requested(example),
          example && step.replied(example),
        ],
      })
    }
  }
}

// The rest of this file reconstructs where the seats went. It uses only replies and balances, because each program
// designs its own messages.

export const countSeats = (run: Run) => Number(run.requests('open')[0]?.request.seats ?? 0)

type Buy = Operation & { outcome: 'sold' | 'rejected' | 'pending'; repliedAt: number }

/** All purchase attempts, in order. A reply counts even if the buyer had timed out. */
const findBuys = memoizePerRun((run) =>
  run.requests('buy').map((buy): Buy => {
    const reply = buy.sent.reply?.event
    if (reply === undefined) return { ...buy, outcome: 'pending', repliedAt: Number.POSITIVE_INFINITY }
    return { ...buy, outcome: reply.body.type === 'buy_ok' ? 'sold' : 'rejected', repliedAt: reply.at }
  }),
)

export const findSales = (run: Run) =>
  findBuys(run)
    .filter(({ outcome }) => outcome === 'sold')
    .sort((a, b) => a.repliedAt - b.repliedAt)

/** The rejections that came before the sale of the last seat. */
export function findEarlyRejections(run: Run): Buy[] {
  const soldOutAt = findSales(run)[countSeats(run) - 1]?.repliedAt ?? Number.POSITIVE_INFINITY
  return findBuys(run).filter(({ outcome, repliedAt }) => outcome === 'rejected' && repliedAt < soldOutAt)
}

/**
 * Infers transfers from the balances that nodes report after each event, their `cause`. `amount` is the seats gained, or
 * given away if negative, and excludes the seats `sold`. `claimed` is all sales so far plus all balances.
 */
const findBalanceChanges = memoizePerRun((run) => {
  const effects = run
    .events('learn', 'send')
    .filter((event) => event.kind === 'learn' || (event.body.type === 'buy_ok' && isClient(event.dest)))
  const balances = new Map<string, number>()
  let totalSold = 0
  return [...groupBy(effects, ({ cause }) => run.trace.events[cause ?? -1])].flatMap(([cause, events]) => {
    if (cause === undefined) return []
    const node = events[0].kind === 'learn' ? events[0].node : events[0].src
    const reported = events.findLast((event) => event.kind === 'learn')?.record?.value
    const sold = events.filter(({ kind }) => kind === 'send').length
    const before = balances.get(node) ?? 0
    const balance = typeof reported === 'number' ? reported : before
    balances.set(node, balance)
    totalSold += sold
    const amount = balance - before + sold
    const claimed = totalSold + sum([...balances.values()])
    const trigger = run.triggerOf(events[0])
    const isPlainSale = amount === 0 && balance >= 0
    return isPlainSale ? [] : { node, at: cause.at, cause, trigger, before, balance, sold, amount, claimed }
  })
})

type BalanceChange = ReturnType<typeof findBalanceChanges>[number]

const isInitial = ({ trigger }: BalanceChange) => trigger.body?.type === 'open'
export const findTransfers = (run: Run) => findBalanceChanges(run).filter((change) => !isInitial(change))

/** Omits nodes that started with no seats. */
export const findInitialShares = (run: Run) => findBalanceChanges(run).filter(isInitial)

/** Looks up the balance that each node reported as of this event, or at the end. */
export function getBalances(run: Run, asOf?: TraceEvent) {
  // The trace records a handler's new balance after its sends.
  const reports = run.events('learn').filter(({ id, cause = id }) => !asOf || cause <= asOf.id)
  return (node: string) => Number(reports.findLast((report) => report.node === node)?.record?.value) || 0
}

/** "10 on n1 and 12 on n3". Omits zero counts. */
export function formatCounts(run: Run, countAt: (node: string) => number): string {
  const parts = run.nodes.flatMap((node) => (countAt(node) === 0 ? [] : `${countAt(node)} on ${node}`))
  return format.list(parts, parts.length)
}

function describeBalances(run: Run, unsold: number, asOf?: TraceEvent): string {
  const getBalance = getBalances(run, asOf)
  return run.nodes.every((node) => getBalance(node) === 0)
    ? `Every node's balance was 0, with ${format.count(unsold, 'seat')} unsold.`
    : `Seats left: ${formatCounts(run, getBalance)}.`
}

function describePartitionAt(run: Run, at: number): Step | undefined {
  const latest = run.events('partition', 'heal').findLast((event) => event.at <= at)
  return latest?.kind === 'partition' ? step.fault(latest) : undefined
}

function describeChange({ node, cause, trigger: { message }, before, balance, sold }: BalanceChange): Step {
  const action = message ? step.received(message).text : `A timer fired on ${node}.`
  const copy = message && message.deliveries[0] !== cause ? ' It was a duplicate.' : ''
  const change = before === balance ? `stayed at ${balance}` : `went from ${before} to ${balance}`
  const sales = sold === 0 ? '' : `, and it sold ${format.count(sold, 'seat')}`
  return step.event(cause, `${action}${copy} ${node}'s balance ${change}${sales}.`)
}

/** Lists the initial shares, if they don't add up to the number of seats. */
function describeWrongSplit(run: Run): Step | undefined {
  const shares = findInitialShares(run)
  const last = shares.at(-1)
  const total = sum(shares.map(({ amount }) => amount))
  if (last === undefined || total === countSeats(run)) return undefined
  const counts = format.list(
    shares.map(({ node, amount }) => `${amount} on ${node}`),
    shares.length,
  )
  const text = `After "open", the balances added up to ${total} instead of ${countSeats(run)}: ${counts}.`
  return step.cause(step.event(last.cause, text))
}

/** The first moment at which sales and balances added up to more seats than exist. */
function explainExtraSeats(run: Run): Step[] {
  const seats = countSeats(run)
  const change = findBalanceChanges(run).find(({ claimed }) => claimed > seats)
  if (change === undefined) return []
  const total = `Sales and balances now added up to ${change.claimed}, but there are only ${seats} seats.`
  // Seats in flight can hide the excess for a while, so a message that was counted twice is the better suspect.
  const suspect =
    findRepeatedGains(run).find(({ repeat }) => repeat.cause.id <= change.cause.id)?.repeat ?? change
  return [step.cause(describeChange(suspect)), step.note(change.at, total, { node: change.node })]
}

/** The times that a second delivery of a message added seats again, in order. */
export function findRepeatedGains(run: Run) {
  const gains = findTransfers(run).filter(({ amount, trigger }) => amount > 0 && trigger.message)
  return [...groupBy(gains, ({ trigger }) => trigger.message).values()]
    .flatMap(([first, repeat]) => (repeat ? { first, repeat } : []))
    .sort((a, b) => a.repeat.cause.id - b.repeat.cause.id)
}

/** Finds a peer that gained fewer seats from a node than that node gave up for it, and a transfer that had no effect. */
function explainLostSeats(run: Run, until: number): Step[] {
  const transfers = findTransfers(run).filter(({ at }) => at <= until)
  const gains = transfers.filter(({ amount }) => amount > 0)
  const messagesByCause = groupBy(run.messages(), ({ event }) => event.cause)
  const grants = transfers.flatMap((change) => {
    const [message, other] = messagesByCause.get(change.cause.id) ?? []
    return change.amount < 0 && message && !other ? { ...change, message, dest: message.event.dest } : []
  })
  const total = (changes: BalanceChange[]) => sum(changes.map(({ amount }) => Math.abs(amount)))
  const tally = (from: string | undefined, to: string) => ({
    given: total(grants.filter(({ node, dest }) => node === from && dest === to)),
    gained: total(gains.filter(({ node, trigger }) => trigger.from === from && node === to)),
  })
  // The tallies mean nothing if seats move in a way that they don't capture, such as through a third node.
  const tallies = gains.map(({ node, trigger }) => tally(trigger.from, node))
  if (tallies.some(({ given, gained }) => gained > given)) return []
  for (const grant of grants.toReversed()) {
    const { node, dest, amount, message } = grant
    const { given, gained } = tally(node, dest)
    const [delivery] = message.deliveries
    const hadEffect = gains.some(({ trigger }) => trigger.message === message)
    if (given - gained < -amount || hadEffect || (delivery?.at ?? 0) > until) continue
    const summary = `In total, ${node} gave up ${format.count(given, 'seat')} for ${dest}, but ${dest} gained ${gained} from it.`
    const steps = [describeChange(grant), step.note(until, summary)]
    if (delivery === undefined) return [...steps, step.sent(message)]
    // For contrast, show the most similar message that did add seats.
    const fields = Object.entries(message.event.body)
    const similar = gains
      .filter(({ node, cause }) => node === dest && cause.id < delivery.id)
      .filter(({ trigger }) => trigger.body?.type === message.event.body.type)
    const closest = maxBy(
      similar.toReversed(),
      ({ trigger }) => fields.filter(([field, value]) => trigger.body?.[field] === value).length,
    )
    const arrival = step.event(delivery, `${step.received(message).text} It gained no seats.`)
    return [...(closest ? [describeChange(closest)] : []), step.cause(arrival), ...steps]
  }
  return []
}
