import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, getInitialShares } from '../checks/seats.ts'

export const sellsFromFullInventory: Mistake = {
  slug: 'sells-the-whole',
  title: 'Every node sells from the full inventory',
  cause:
    "Each node keeps selling until the sales that it knows about reach the limit. By the time it learns of the other nodes' sales, the cluster has oversold.",
  fix: 'Divide the seats when the sale opens, and let each node sell only its share. Then no sale depends on stale state.',
  supersedes: ['gives-and-keeps', 'takes-old-copies', 'shares-stay', 'counts-each-gift', 'refuses-then-asks'],
  evidence(run) {
    const [seats, sales] = [countSeats(run), findSales(run)]
    const fullShares = [...getInitialShares(run)].filter(([, balance]) => balance >= seats)
    const excessSale = sales[seats]
    if (fullShares.length < 2 || excessSale === undefined) return undefined
    return `${fullShares.length} nodes each started with all ${pluralize(seats, 'seat')}. ${excessSale.node} sold seat ${seats + 1} at ${formatTime(excessSale.repliedAt)}, and sales reached ${sales.length}.`
  },
}
