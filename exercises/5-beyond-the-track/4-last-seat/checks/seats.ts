import { formatList, memoizePerRun, type Run } from '#checks'
import { isClient, type Operation, type TraceEvent } from '#trace'

export function countSeats({ index }: Run): number {
  const open = index.operations.find(({ request }) => request.type === 'open')
  return Number(open?.request.seats ?? 0)
}

export type BuyRequest = Operation & { outcome: 'sold' | 'rejected' | 'pending'; repliedAt: number }

/** All purchase attempts, in order. A reply counts even if the buyer had timed out. */
export const findBuyRequests = memoizePerRun(({ index }: Run): BuyRequest[] =>
  index.operations
    .filter(({ request }) => request.type === 'buy')
    .map((operation) => {
      const reply = operation.sent.reply?.event
      const repliedAt = reply?.at ?? Number.POSITIVE_INFINITY
      if (reply === undefined) return { ...operation, outcome: 'pending', repliedAt }
      return { ...operation, outcome: reply.body.type === 'buy_ok' ? 'sold' : 'rejected', repliedAt }
    }),
)

/** Successful purchases, ordered by reply time. */
export function findSales(run: Run): BuyRequest[] {
  return findBuyRequests(run)
    .filter(({ outcome }) => outcome === 'sold')
    .sort((a, b) => a.repliedAt - b.repliedAt)
}

export type SeatTransfer = {
  node: string
  at: number
  cause: TraceEvent
  /** The seats gained, or given away if negative. Excludes sales. */
  amount: number
  seatsBefore: number
  seatsLeft: number
  /** All sales so far plus all balances. Must never exceed the number of seats. */
  claimed: number
}

/** Infers transfers from the balances that nodes report after each event. */
export const findBalanceChanges = memoizePerRun(({ trace }: Run): SeatTransfer[] => {
  const balances = new Map<string, number>()
  const changesByCause = new Map<number, { node: string; balance?: number | undefined; sold: number }>()
  for (const event of trace.events) {
    if (event.cause === undefined) continue
    const isSale = event.kind === 'send' && event.body.type === 'buy_ok' && isClient(event.dest)
    if (!isSale && event.kind !== 'learn') continue
    const node = event.kind === 'learn' ? event.node : event.src
    const change = changesByCause.get(event.cause) ?? { node, sold: 0 }
    changesByCause.set(event.cause, change)
    if (event.kind === 'learn')
      change.balance = typeof event.record?.value === 'number' ? event.record.value : undefined
    else change.sold++
  }
  let totalSold = 0
  return [...changesByCause].flatMap(([id, { node, balance, sold }]) => {
    const cause = trace.events[id] as TraceEvent
    const seatsBefore = balances.get(node) ?? 0
    const seatsLeft = balance ?? seatsBefore
    balances.set(node, seatsLeft)
    totalSold += sold
    const amount = seatsLeft - seatsBefore + sold
    const claimed = totalSold + sum(balances.values())
    return amount === 0 ? [] : [{ node, at: cause.at, cause, amount, seatsBefore, seatsLeft, claimed }]
  })
})

/** Excludes the initial allocation. */
export function findTransfers(run: Run): SeatTransfer[] {
  return findBalanceChanges(run).filter(({ cause }) => !isOpenRequest(run, cause))
}

/** The changes that "open" caused. Omits nodes that started with no seats. */
export function findInitialShares(run: Run): SeatTransfer[] {
  return findBalanceChanges(run).filter(({ cause }) => isOpenRequest(run, cause))
}

function isOpenRequest({ index }: Run, cause: TraceEvent): boolean {
  return cause.kind === 'deliver' && index.sent[cause.message]?.event.body.type === 'open'
}

/** Each node's reported balance as of the given event. */
export function seatsLeftAt(run: Run, { id }: { id: number }): Map<string, number> {
  const balances = new Map(run.trace.plan.nodes.map((node) => [node, 0]))
  for (const event of run.trace.events.slice(0, id + 1))
    if (event.kind === 'learn') balances.set(event.node, Number(event.record?.value) || 0)
  return balances
}

export function sum(amounts: Iterable<number>): number {
  return [...amounts].reduce((total, amount) => total + amount, 0)
}

/** "10 on n1 and 12 on n3". Omits zero counts. */
export function formatSeatCounts(counts: Iterable<[node: string, count: number]>): string {
  const parts = [...counts].filter(([, count]) => count !== 0).map(([node, count]) => `${count} on ${node}`)
  return formatList(parts, parts.length)
}
