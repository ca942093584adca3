import { formatTime, type Mistake, pluralize } from '#checks'
import { countSeats, findSales, getInitialShares } from '../checks/seats.ts'

export const sellsFromFullInventory: Mistake = {
  slug: 'sells-the-whole',
  title: 'Every node sells from the full inventory',
  cause:
    'Sales are merged as a grow-only set, and each node sells until its own count reaches the limit. The counts converge, but only after the nodes have oversold.',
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
