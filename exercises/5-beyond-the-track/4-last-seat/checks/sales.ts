import {
  type Finding,
  fail,
  findPartitions,
  formatList,
  formatTime,
  holds,
  type PartitionInterval,
  pluralize,
  type Run,
  type Step,
  step,
} from '#checks'
import { buyerTimeoutMs } from '../bounds.ts'
import { describeChange, describeWrongSplit, explainExtraSeats, explainLostSeats } from './accounting.ts'
import {
  type BuyRequest,
  countSeats,
  findBuyRequests,
  findSales,
  findTransfers,
  formatSeatCounts,
  seatsLeftAt,
  sum,
} from './seats.ts'

export function checkNoOverselling(run: Run): Finding {
  const [seats, sales] = [countSeats(run), findSales(run)]
  const excessSale = sales[seats]
  if (excessSale === undefined) return holds
  const { repliedAt } = excessSale
  const validSales = sales.slice(0, seats)
  const salesByNode = new Map(
    run.trace.plan.nodes.map((node) => [node, validSales.filter((sale) => sale.node === node).length]),
  )
  return fail({
    // A separate reason stops the shrinker from reducing another bug to a wrong initial split.
    reason: describeWrongSplit(run) ? 'oversold-from-start' : 'oversold',
    message: `The nodes sold ${pluralize(sales.length, 'seat')}, but there were only ${seats}.`,
    expected: seats,
    actual: sales.length,
    steps: [
      ...explainExtraSeats(run),
      describePartitionAt(run, repliedAt),
      step.note(validSales.at(-1)?.repliedAt ?? 0, `All seats were sold: ${formatSeatCounts(salesByNode)}.`),
      step.requested(excessSale),
      step.replied(excessSale),
    ],
  })
}

function describePartitionAt({ trace }: Run, at: number): Step | undefined {
  const latest = trace.events.findLast(
    (event) => (event.kind === 'partition' || event.kind === 'heal') && event.at <= at,
  )
  return latest?.kind === 'partition' ? step.fault(latest) : undefined
}

/** Without faults or concurrent buyers, a purchase must succeed while any seat is unsold. */
export function checkNoFalseRejections(run: Run): Finding {
  const [seats, buys, sales] = [countSeats(run), findBuyRequests(run), findSales(run)]
  const isUncontended = (buy: BuyRequest) =>
    buys.every(
      (other) => other === buy || other.repliedAt <= buy.invokedAt || other.invokedAt >= buy.repliedAt,
    )
  for (const buy of buys) {
    const sold = sales.filter(({ repliedAt }) => repliedAt < buy.repliedAt).length
    if (buy.outcome !== 'rejected' || sold >= seats || !isUncontended(buy)) continue
    const reply = buy.sent.reply?.event
    const split = describeWrongSplit(run)
    const balances = formatSeatCounts(seatsLeftAt(run, reply ?? buy.sent.event))
    const lateGain = findTransfers(run).find(
      ({ node, amount, at }) =>
        node === buy.node && amount > 0 && at > buy.repliedAt && at < buy.invokedAt + buyerTimeoutMs,
    )
    return fail({
      at: buy.repliedAt,
      reason: split ? 'rejected-after-wrong-split' : 'rejected-with-seats-left',
      message: `${buy.node} rejected ${buy.client} with only ${sold} of ${pluralize(seats, 'seat')} sold.`,
      steps: [
        split,
        ...explainLostSeats(run, buy.repliedAt),
        step.requested(buy),
        step.replied(buy),
        step.note(buy.repliedAt, `Seats left: ${balances}.`),
        lateGain && describeChange(run, lateGain),
      ],
    })
  }
  return holds
}

/** Given enough buyers, every seat must eventually be sold. */
export function checkSoldOut(run: Run): Finding {
  const [seats, sales] = [countSeats(run), findSales(run)]
  const buys = findBuyRequests(run)
  if (sales.length >= Math.min(seats, buys.length)) return holds
  const balances = seatsLeftAt(run, { id: Number.POSITIVE_INFINITY })
  const lastSale = sales.at(-1)
  const at = lastSale?.repliedAt ?? 0
  const unserved = buys.filter(({ outcome }) => outcome !== 'sold')
  const laterBuys = unserved.filter(({ invokedAt }) => invokedAt > at)
  const example = laterBuys[0] ?? unserved.at(-1)
  const areSeatsLost = sum(balances.values()) === 0
  const summary = areSeatsLost
    ? `No node had any seats left, so ${pluralize(seats - sales.length, 'seat')} had disappeared.`
    : `Seats left: ${formatSeatCounts(balances)}.`
  return fail({
    reason: areSeatsLost ? 'seats-lost' : 'seats-unsold',
    message: `The nodes sold only ${sales.length} of ${pluralize(seats, 'seat')}, then turned away ${pluralize(laterBuys.length, 'buyer')}.`,
    at,
    expected: seats,
    actual: sales.length,
    steps: [
      describeWrongSplit(run),
      ...explainLostSeats(run, run.trace.end.at),
      lastSale && step.replied(lastSale),
      example && step.replied(example),
      step.note(run.trace.end.at, summary),
    ],
  })
}

/**
 * Each side of a partition must sell its even share, given enough buyers. With `per-node`, a node's share only has to
 * serve its own buyers. With `pooled`, it has to serve buyers anywhere on its side.
 */
export function checkPartitionSales(run: Run, mode: 'per-node' | 'pooled'): Finding {
  const { nodes } = run.trace.plan
  const share = Math.floor(countSeats(run) / nodes.length)
  for (const partition of findPartitions(run)) {
    const buys = findBuyRequests(run).filter(
      ({ invokedAt }) => partition.from <= invokedAt && invokedAt < partition.to,
    )
    for (const side of findSides(partition, nodes)) {
      const sideBuys = buys.filter(({ node }) => side.includes(node))
      const quotas = side.map((node) => {
        const demand = sideBuys.filter((buy) => buy.node === node).length
        return mode === 'pooled' ? share : Math.min(share, demand)
      })
      const expected = Math.min(sum(quotas), sideBuys.length)
      const sold = sideBuys.filter(
        ({ outcome, repliedAt }) => outcome === 'sold' && repliedAt < partition.to,
      ).length
      if (sold >= expected) continue
      const rejected = sideBuys.find(({ outcome }) => outcome === 'rejected')
      const example = rejected ?? sideBuys.find(({ repliedAt }) => repliedAt >= partition.to)
      return fail({
        reason: 'share-unsold-in-partition',
        message: `While partitioned from ${formatTime(partition.from)} to ${formatTime(partition.to)}, ${formatList(side)} had ${pluralize(sideBuys.length, 'buyer')} but sold ${sold} of the expected ${pluralize(expected, 'seat')}.`,
        at: rejected?.repliedAt ?? partition.from,
        expected,
        actual: sold,
        steps: [
          describePartitionAt(run, partition.from),
          example && step.requested(example),
          example && step.replied(example),
        ],
      })
    }
  }
  return holds
}

/** The groups of nodes that stay connected during a partition. */
function findSides({ links }: PartitionInterval, nodes: readonly string[]): string[][] {
  const sides: string[][] = []
  for (const node of nodes) {
    const side = sides.find(([first]) => !links.has(`${first}>${node}`))
    if (side === undefined) sides.push([node])
    else side.push(node)
  }
  return sides
}
