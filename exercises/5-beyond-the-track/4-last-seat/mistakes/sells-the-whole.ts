import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, getInitialShares } from '../checks/seats.ts'

export const sellsTheWhole: Mistake = {
  slug: 'sells-the-whole',
  title: 'Every node sells from all the seats',
  cause:
    'Sales are merged like a set that only grows, and a node sells while it has heard of fewer sales than there are seats. Merging makes all nodes count the same, but only after they have sold.',
  fix: 'Share the seats out when they are opened, and let a node sell only what is its own. Then no sale depends on news that may come late.',
  supersedes: ['gives-and-keeps', 'takes-old-copies', 'shares-stay', 'counts-each-gift', 'refuses-then-asks'],
  /** More than one node began with everything, and too many were sold. */
  evidence(run) {
    const [seats, sales] = [countSeats(run), findSales(run)]
    const whole = [...getInitialShares(run)].filter(([, left]) => left >= seats)
    const first = sales[seats]
    if (whole.length < 2 || first === undefined) return undefined
    return `${whole.length} nodes began with ${pluralize(seats, 'seat')} each to sell, and there were ${seats} in all. At ${formatTime(first.repliedAt)} ${first.node} sold number ${seats + 1}; in the end ${sales.length} were sold.`
  },
}
