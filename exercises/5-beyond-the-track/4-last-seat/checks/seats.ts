import { memoizePerRun, type Run } from '#checks'
import { type EventOf, isClient, type Operation, type TraceEvent } from '#trace'
import { parseSeatsLeft } from '../bounds.ts'

/** How many seats there are. */
export function countSeats({ index }: Run): number {
  const open = index.operations.find(({ request }) => request.type === 'open')
  return Number(open?.request.seats ?? 0)
}

export type BuyRequest = Operation & { outcome: 'sold' | 'refused' | 'open'; repliedAt: number }

/** Every buyer in the order they came, and what the node answered, whether or not the buyer still waited. */
export const findBuyRequests = memoizePerRun(({ index }: Run): BuyRequest[] =>
  index.operations
    .filter(({ request }) => request.type === 'buy')
    .map((operation) => {
      const answer = operation.sent.reply?.event
      const answeredAt = answer?.at ?? Number.POSITIVE_INFINITY
      if (answer === undefined) return { ...operation, outcome: 'open', repliedAt: answeredAt }
      return {
        ...operation,
        outcome: answer.body.type === 'buy_ok' ? 'sold' : 'refused',
        repliedAt: answeredAt,
      }
    }),
)

/** The seats that were sold, in the order they were. */
export function findSales(run: Run): BuyRequest[] {
  return findBuyRequests(run)
    .filter(({ outcome }) => outcome === 'sold')
    .sort((one, other) => one.repliedAt - other.repliedAt)
}

/**
 * How many seats a node got (or, below 0, gave away) in one step, sales apart, and what it had left before and after it.
 * `claimed` are the seats that were sold by then or that some node could sell: never more than there are, if all is well.
 */
export type SeatTransfer = {
  node: string
  at: number
  cause: TraceEvent
  amount: number
  before: number
  left: number
  claimed: number
}

/** What the nodes had to sell, step by step, as they said it themselves. */
const movesOf = memoizePerRun(({ trace }: Run): SeatTransfer[] => {
  const left = new Map<string, number>()
  const steps = new Map<number, { node: string; left?: number | undefined; sold: number }>()
  for (const event of trace.events) {
    if (event.cause === undefined) continue
    const isSale = event.kind === 'send' && event.body.type === 'buy_ok' && isClient(event.dest)
    if (!isSale && event.kind !== 'learn') continue
    const node = event.kind === 'learn' ? event.node : event.src
    const step = steps.get(event.cause) ?? { node, sold: 0 }
    steps.set(event.cause, step)
    if (event.kind === 'learn') step.left = parseSeatsLeft(event.value)
    else step.sold++
  }
  let soldInAll = 0
  return [...steps].flatMap(([id, { node, left: after, sold }]) => {
    const cause = trace.events[id] as TraceEvent
    const before = left.get(node) ?? 0
    const now = after ?? before
    left.set(node, now)
    soldInAll += sold
    const amount = now - before + sold
    return amount === 0
      ? []
      : [{ node, at: cause.at, cause, amount, before, left: now, claimed: soldInAll + sum(left.values()) }]
  })
})

/** The moves between nodes: without what each had from the opening. */
export function findTransfers(run: Run): SeatTransfer[] {
  return movesOf(run).filter(({ cause }) => !isOpening(run, cause))
}

/** What each node had to sell when it had heard how many seats there are. */
export function getInitialShares(run: Run): Map<string, number> {
  return new Map(
    movesOf(run).flatMap(({ node, cause, left }) => (isOpening(run, cause) ? [[node, left] as const] : [])),
  )
}

function isOpening({ index }: Run, cause: TraceEvent): boolean {
  return cause.kind === 'deliver' && index.sent[cause.message]?.event.body.type === 'open'
}

/** What every node said that it had left when this event happened. */
export function seatsLeftAt(run: Run, { id }: { id: number }): Map<string, number> {
  const left = new Map(run.trace.plan.nodes.map((node) => [node, 0]))
  for (const event of run.trace.events) {
    if (event.id > id) break
    if (event.kind === 'learn') left.set(event.node, parseSeatsLeft(event.value) ?? 0)
  }
  return left
}

export function sum(amounts: Iterable<number>): number {
  return [...amounts].reduce((total, amount) => total + amount, 0)
}

/** The buyer's request as it came to the node. */
export function getArrival({ sent }: BuyRequest): EventOf<'deliver'> | undefined {
  return sent.deliveries[0]
}
