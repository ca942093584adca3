import { findPartitions, formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findBuyRequests, findTransfers, getInitialShares } from '../checks/seats.ts'

export const oneOwner: Mistake = {
  slug: 'one-owner',
  title: 'One node owns all seats',
  cause: "Every sale goes through one node, so nodes that are partitioned from it can't sell.",
  fix: 'Give each node an even share when the sale opens, so that every side of a partition has seats.',
  supersedes: ['shares-stay'],
  evidence(run) {
    const shares = [...getInitialShares(run)]
    const [owner, ...others] = shares
    if (owner === undefined || others.length > 0 || owner[1] < countSeats(run)) return undefined
    const [ownerId] = owner
    if (findTransfers(run).some(({ node, seatsLeft }) => node !== ownerId && seatsLeft > 0)) return undefined
    for (const { from, to, links } of findPartitions(run)) {
      const failedBuys = findBuyRequests(run).filter(
        ({ node, invokedAt, outcome }) =>
          outcome !== 'sold' && from <= invokedAt && invokedAt < to && links.has(`${node}>${ownerId}`),
      )
      const [first] = failedBuys
      if (first === undefined) continue
      return `${ownerId} started with all ${pluralize(countSeats(run), 'seat')} and never shared any. ${first.node} couldn't reach it from ${formatTime(from)} to ${formatTime(to)}. ${first.client} got no seat at ${formatTime(first.invokedAt)}, nor did ${failedBuys.length - 1} other buyers on that side.`
    }
    return undefined
  },
}
