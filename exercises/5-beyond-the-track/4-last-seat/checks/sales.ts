import {
  type Finding,
  findPartitions,
  formatList,
  formatTime,
  holds,
  type PartitionInterval,
  pluralize,
  type Run,
} from '#checks'
import { evenShares } from '../bounds.ts'
import { type BuyRequest, countSeats, findBuyRequests, findSales, seatsLeftAt, sum } from './seats.ts'

/** Never more seats are sold than there are. */
export function neverOversells(run: Run): Finding {
  const [seats, sales] = [countSeats(run), findSales(run)]
  const first = sales[seats]
  if (first === undefined) return holds
  const { node, client, repliedAt } = first
  const before = sales.slice(0, seats)
  return {
    kind: 'fails',
    at: repliedAt,
    message: `There were ${pluralize(seats, 'seat')}, and ${sales.length} were sold. One too many was the one that ${node} sold to ${client} at ${formatTime(repliedAt)}.`,
    chain: [
      soldBy(before, run.trace.plan.nodes),
      ...findPartitions(run)
        .filter(({ from, to }) => from <= repliedAt && repliedAt < to)
        .map(
          ({ from, to }) => `From ${formatTime(from)} to ${formatTime(to)} a cut kept the two sides apart.`,
        ),
    ],
  }
}

/** "Sold before it: n1 10, n2 12 and n3 30." */
function soldBy(sales: BuyRequest[], nodes: readonly string[]): string {
  const parts = nodes.flatMap((node) => {
    const own = sales.filter((sale) => sale.node === node).length
    return own === 0 ? [] : [`${node} ${own}`]
  })
  return `Sold before it: ${parts.length === 0 ? 'none' : formatList(parts, parts.length)}.`
}

/** In a network that is whole, whoever comes while nobody else is being served gets a seat if there is one. */
export function refusesNobody(run: Run): Finding {
  const [seats, buys, sales] = [countSeats(run), findBuyRequests(run), findSales(run)]
  const isAlone = (buy: BuyRequest) =>
    buys.every(
      (other) => other === buy || other.repliedAt <= buy.invokedAt || other.invokedAt >= buy.repliedAt,
    )
  for (const buy of buys) {
    const sold = sales.filter(({ repliedAt }) => repliedAt < buy.repliedAt).length
    if (buy.outcome !== 'refused' || sold >= seats || !isAlone(buy)) continue
    const refusal = buy.sent.reply?.event ?? run.trace.end
    const left = 'id' in refusal ? seatsLeftAt(run, refusal) : new Map<string, number>()
    const others = [...left].filter(([, amount]) => amount > 0).map(([node, amount]) => `${node} ${amount}`)
    return {
      kind: 'fails',
      at: buy.repliedAt,
      message: `${buy.client} came to ${buy.node} at ${formatTime(buy.invokedAt)} and was refused at ${formatTime(buy.repliedAt)}, though only ${sold} of ${pluralize(seats, 'seat')} ${sold === 1 ? 'was' : 'were'} sold.`,
      chain:
        others.length === 0
          ? []
          : [`Left to sell had then, by their own word: ${formatList(others, others.length)}.`],
    }
  }
  return holds
}

/** Where buyers keep coming, no seat stays empty. */
export function sellsOut(run: Run): Finding {
  const [seats, sales] = [countSeats(run), findSales(run)]
  const buys = findBuyRequests(run)
  if (sales.length >= Math.min(seats, buys.length)) return holds
  const left = seatsLeftAt(run, { id: Number.POSITIVE_INFINITY })
  const last = sales.at(-1)
  const since = buys.filter(({ invokedAt }) => invokedAt > (last?.repliedAt ?? 0)).length
  const still = sum(left.values())
  return {
    kind: 'fails',
    at: last?.repliedAt ?? 0,
    message: `Only ${sales.length} of ${pluralize(seats, 'seat')} were sold${last === undefined ? '' : `, the last at ${formatTime(last.repliedAt)}`}. After that ${pluralize(since, 'buyer')} came in vain.`,
    chain: [
      still === 0
        ? `At the end no node had a seat left to sell: ${pluralize(seats - sales.length, 'seat')} got lost on the way.`
        : `At the end the nodes had left: ${formatList(
            [...left].map(([node, amount]) => `${node} ${amount}`),
            left.size,
          )}.`,
    ],
  }
}

/** What the nodes of a side must sell while a cut stands: their even shares, as far as as many buyers come. */
export function sidesSell(run: Run, due: 'where buyers come' | 'all'): Finding {
  const { nodes } = run.trace.plan
  const seats = countSeats(run)
  const shares = evenShares(seats, nodes)
  for (const cut of findPartitions(run)) {
    const buys = findBuyRequests(run).filter(({ invokedAt }) => cut.from <= invokedAt && invokedAt < cut.to)
    for (const side of sidesOf(cut, nodes)) {
      const own = buys.filter(({ node }) => side.includes(node))
      const owed = side.map((node) => {
        const came = own.filter((buy) => buy.node === node).length
        const share = shares.get(node) ?? 0
        return due === 'all' ? share : Math.min(share, came)
      })
      const expected = Math.min(sum(owed), own.length)
      const sold = own.filter(({ outcome, repliedAt }) => outcome === 'sold' && repliedAt < cut.to).length
      if (sold >= expected) continue
      const refused = own.find(({ outcome }) => outcome === 'refused')
      return {
        kind: 'fails',
        at: refused?.repliedAt ?? cut.from,
        message: `From ${formatTime(cut.from)} to ${formatTime(cut.to)} ${formatList(side)} were cut off from the others, and ${pluralize(own.length, 'buyer')} came to them. They sold ${sold} of the ${expected} seats that were theirs to sell.`,
        chain:
          refused === undefined
            ? []
            : [`${refused.client} was refused by ${refused.node} at ${formatTime(refused.repliedAt)}.`],
      }
    }
  }
  return holds
}

/** The groups of nodes that a cut leaves connected. */
function sidesOf({ links }: PartitionInterval, nodes: readonly string[]): string[][] {
  const sides: string[][] = []
  for (const node of nodes) {
    const side = sides.find(([first]) => !links.has(`${first}>${node}`))
    if (side === undefined) sides.push([node])
    else side.push(node)
  }
  return sides
}
