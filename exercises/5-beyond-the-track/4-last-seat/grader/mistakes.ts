import { cite, format, type Mistake, type Run, type Violation } from '#checks'
import type { TraceEvent } from '#trace'
import {
  countSeats,
  findEarlyRejections,
  findInitialShares,
  findRepeatedGains,
  findSales,
  findTransfers,
  formatCounts,
  getBalances,
} from './checks.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'sells-full-inventory',
    title: 'Every node reports the full inventory',
    cause:
      'Each node may treat every seat as its own. Even if nodes tell each other about their sales, the cluster oversells before those messages arrive.',
    fix: "Check that the seats are divided when the sale opens, so that the nodes' shares add up to the inventory.",
    reasons: ['oversold-from-start'],
    *evidence(run) {
      const seats = countSeats(run)
      const { length } = findInitialShares(run).filter(({ amount }) => amount === seats)
      const text = `Each of the ${length} nodes first reported all ${seats} seats as its own, and together they sold more than that.`
      // With one seat, rounding the shares up looks the same.
      if (seats > 1 && length === run.nodes.length) yield cite([findSales(run)[seats]], text)
    },
  },
  {
    slug: 'non-idempotent-transfers',
    title: 'Transfers are not idempotent',
    cause:
      'The node adds the seats in a transfer each time the message arrives, so a duplicate creates seats.',
    fix:
      'Send each peer the total number of seats that you have granted it. ' +
      'The receiver must add only the increase over the highest total it has seen.',
    reasons: ['oversold'],
    *evidence(run) {
      const transfers = findTransfers(run)
      for (const { first, repeat } of findRepeatedGains(run)) {
        const { node, amount, trigger } = repeat
        const grant = transfers.find(({ cause }) => cause.id === trigger.message?.event.cause)
        if (grant?.amount !== -amount || first.amount !== amount) continue
        // Rules out a node that overwrites its balance: it would get the same balance twice, or lower it in between.
        const between = transfers.filter(({ at }) => first.at <= at && at <= repeat.at)
        if (
          first.balance === repeat.balance ||
          between.some((other) => other.node === node && other.amount < 0)
        )
          continue
        const text =
          `${grant.node} gave up ${format.count(amount, 'seat')}. ` +
          `Its "${trigger.body?.type}" added them to ${node} at ${format.time(first.at)}, ` +
          `and a duplicate added them again at ${format.time(repeat.at)}.`
        yield cite([first.cause, repeat.cause], text)
      }
    },
  },
  {
    slug: 'premature-rejection',
    title: 'Buyers are rejected before peers reply',
    cause:
      'When the node runs out of seats, it asks its peers for more ' +
      'but rejects the buyer without waiting for their replies. ' +
      'The extra seats arrive too late for that buyer.',
    fix: 'Request seats from peers, and wait for their replies before responding to the buyer. Buyers time out after 1 s.',
    reasons: ['rejected-with-seats-left'],
    /** A node that answers a buyer when a peer's message arrives does wait for its peers. */
    isRefutedBy: (run) =>
      run.requests('buy').some(({ sent }) => sent.reply && run.triggerOf(sent.reply).kind === 'node'),
    *evidence(run, finding) {
      const buy = findRejection(run, finding)
      const arrival = buy?.sent.deliveries[0]
      if (!arrival || buy.repliedAt !== arrival.at) return
      for (const { node, amount, at, cause } of findTransfers(run)) {
        let origin: TraceEvent | undefined = cause
        while (origin && origin.id > arrival.id) origin = run.trace.events[origin.cause ?? -1]
        const text =
          `${node} rejected ${buy.client} immediately, while asking its peers for seats. ` +
          `It received ${format.count(amount, 'seat')} at ${format.time(at)}.`
        if (node === buy.node && amount > 0 && at > arrival.at && origin === arrival)
          yield cite([buy, cause], text)
      }
    },
  },
  {
    slug: 'no-rebalancing',
    title: 'Seats are never rebalanced',
    cause: 'Each node sells its share and then rejects buyers, even though its peers have unsold seats.',
    fix: 'Check that a node that runs out of seats asks its peers for more before it rejects a buyer.',
    reasons: ['rejected-with-seats-left'],
    isRefutedBy: (run) => run.messages().length > 0,
    *evidence(run, finding) {
      const buy = findRejection(run, finding)
      const balanceOf = getBalances(run, buy?.sent.event)
      if (!buy || balanceOf(buy.node) !== 0 || run.messages().length > 0) return
      const text =
        `${buy.node} rejected ${buy.client} while its peers had seats: ${formatCounts(run, balanceOf)}. ` +
        'The nodes exchanged no messages in this run.'
      yield cite([buy], text)
    },
  },
]

const findRejection = (run: Run, finding?: Violation) =>
  findEarlyRejections(run).find(({ repliedAt }) => repliedAt === finding?.at)
