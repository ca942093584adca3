import { cite, type Mistake } from '#checks'
import { countSeats, findInitialShares, findSales } from '../checks/seats.ts'

export const sellsFromFullInventory: Mistake = {
  slug: 'sells-the-whole',
  title: 'Every node sells from the full inventory',
  cause:
    'Each node treats every seat as its own. Even if nodes report their sales, the cluster has oversold by the time the reports arrive.',
  fix: 'Divide the seats when the sale opens, and let each node sell only its share. Then no sale depends on stale state.',
  *evidence(run, finding) {
    const [seats, { nodes }] = [countSeats(run), run.trace.plan]
    const fullShares = findInitialShares(run).filter(({ amount }) => amount === seats)
    // With one seat, rounding the shares up looks the same.
    if (finding?.reason === 'oversold-from-start' && seats > 1 && fullShares.length === nodes.length)
      yield cite(
        [findSales(run)[seats]],
        `Each of the ${nodes.length} nodes started with all ${seats} seats, and together they sold more than that.`,
      )
  },
}
