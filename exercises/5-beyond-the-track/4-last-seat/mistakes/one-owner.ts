import { findPartitions, formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findBuyRequests, findTransfers, getInitialShares } from '../checks/seats.ts'

export const oneOwner: Mistake = {
  slug: 'one-owner',
  title: 'All seats are one node’s',
  cause:
    'One node has all the seats, and every sale goes through it. Whoever is cut off from it has nothing to sell.',
  fix: 'Give each node an even share when the sale opens, so that every side of a cut has seats of its own.',
  supersedes: ['shares-stay'],
  /** One node began with all, none ever moved, and others turned buyers away while they couldn't reach it. */
  evidence(run) {
    const opened = [...getInitialShares(run)]
    const [owner, ...others] = opened
    if (owner === undefined || others.length > 0 || owner[1] < countSeats(run)) return undefined
    const [name] = owner
    if (findTransfers(run).some(({ node, left }) => node !== name && left > 0)) return undefined
    for (const { from, to, links } of findPartitions(run)) {
      const inVain = findBuyRequests(run).filter(
        ({ node, invokedAt, outcome }) =>
          outcome !== 'sold' && from <= invokedAt && invokedAt < to && links.has(`${node}>${name}`),
      )
      const [first] = inVain
      if (first === undefined) continue
      return `${name} began with all ${pluralize(countSeats(run), 'seat')}, and no other node ever had one. From ${formatTime(from)} to ${formatTime(to)} ${first.node} was cut off from it; ${first.client} came at ${formatTime(first.invokedAt)} and got none, like ${inVain.length - 1} others on that side.`
    }
    return undefined
  },
}
