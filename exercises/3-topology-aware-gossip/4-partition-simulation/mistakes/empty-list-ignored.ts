import { formatList, formatTime, type Mistake } from '#checks'
import { statusesOf } from '../checks/block-status.ts'
import { Blocks } from '../checks/blocks.ts'
import { laterMs, ordersBefore } from '../checks/settled-orders.ts'

export const emptyListIgnored: Mistake = {
  slug: 'empty-list-ignored',
  title: 'An empty list is no order',
  cause: 'A "partition" with an empty list is passed over, so the list before it stays.',
  fix: 'Treat an empty list like any other: it takes the place of the one before, and nobody is blocked.',
  /** A list without names that was taken for no order at all, and still is long after it came. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const status of statusesOf(run)) {
      const [last, order] = ordersBefore(blocks, status).slice(-2)
      if (last === undefined || order?.kind !== 'partition' || order.list.length > 0) continue
      if (status.at < order.operation.invokedAt + laterMs) continue
      if (last.list.length === 0 || JSON.stringify(last.list) !== JSON.stringify(status.blocked)) continue
      return `${status.node} was told at ${formatTime(order.operation.invokedAt)} to block nobody, with an empty list. At ${formatTime(status.at)} it still said that it blocks ${formatList(last.list)}, as it had been told at ${formatTime(last.operation.invokedAt)}.`
    }
    return undefined
  },
}
