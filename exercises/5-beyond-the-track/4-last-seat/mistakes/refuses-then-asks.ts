import { cite, formatTime, type Mistake, pluralize } from '#checks'
import type { TraceEvent } from '#trace'
import { findBuyRequests, findTransfers } from '../checks/seats.ts'

export const rejectsBeforePeersReply: Mistake = {
  slug: 'refuses-then-asks',
  title: 'Buyers are rejected before peers reply',
  cause:
    'When the node runs out of seats, it asks its peers for more but rejects the buyer without waiting for their replies. The extra seats arrive too late for that buyer.',
  fix: 'Request seats with node.rpc, and await the replies before responding to the buyer. Buyers time out after 1 s.',
  *evidence(run, finding) {
    if (finding?.reason !== 'rejected-with-seats-left') return
    const buy = findBuyRequests(run).find(
      ({ outcome, repliedAt }) => outcome === 'rejected' && repliedAt === finding.at,
    )
    const arrival = buy?.sent.deliveries[0]
    if (arrival === undefined || buy?.repliedAt !== arrival.at) return
    for (const { node, amount, at, cause } of findTransfers(run)) {
      let origin: TraceEvent | undefined = cause
      while (origin !== undefined && origin.id > arrival.id) origin = run.trace.events[origin.cause ?? -1]
      if (node === buy.node && amount > 0 && at > arrival.at && origin?.id === arrival.id)
        yield cite(
          [buy, cause],
          `${node} rejected ${buy.client} immediately, while asking its peers for seats. It received ${pluralize(amount, 'seat')} at ${formatTime(at)}.`,
        )
    }
  },
}
