import { formatTime, type Mistake, pluralize, type Run } from '#checks'
import type { TraceEvent } from '#trace'
import { findBuyRequests, findTransfers } from '../checks/seats.ts'

export const rejectsBeforePeersReply: Mistake = {
  slug: 'refuses-then-asks',
  title: 'Buyers are rejected before peers reply',
  cause:
    'When the node runs out of seats, it rejects the buyer before asking its peers for more. The extra seats arrive too late for that buyer.',
  fix: 'Request seats with node.rpc, and await the replies before responding to the buyer. Buyers time out after 1 s.',
  supersedes: ['shares-stay'],
  evidence(run) {
    for (const buy of findBuyRequests(run)) {
      const [arrival] = buy.sent.deliveries
      const rejection = buy.sent.reply?.event
      if (buy.outcome !== 'rejected' || arrival === undefined || rejection?.cause !== arrival.id) continue
      const gain = findTransfers(run).find(
        ({ node, amount, at, cause }) =>
          node === buy.node && amount > 0 && at > rejection.at && isCausedBy(run, cause, arrival.id),
      )
      if (gain === undefined) continue
      return `${buy.node} immediately rejected ${buy.client} at ${formatTime(buy.invokedAt)} while asking its peers for seats. It received ${pluralize(gain.amount, 'seat')} at ${formatTime(gain.at)}.`
    }
    return undefined
  },
}

function isCausedBy({ trace }: Run, event: TraceEvent, originId: number): boolean {
  for (
    let current: TraceEvent | undefined = event;
    current !== undefined;
    current = trace.events[current.cause ?? -1]
  ) {
    if (current.id === originId) return true
  }
  return false
}
