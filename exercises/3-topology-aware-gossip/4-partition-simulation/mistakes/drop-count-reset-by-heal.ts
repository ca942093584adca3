import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { stretchesOf } from '../checks/block-counts.ts'
import { Blocks } from '../checks/blocks.ts'

export const dropCountResetByHeal: Mistake = {
  slug: 'drop-count-reset-by-heal',
  title: 'The count begins anew',
  cause: 'A "heal" or a "partition" sets the count of dropped messages back.',
  fix: 'Set it to 0 once, as the node starts, and let it only grow after that.',
  /** A count of dropped messages that begins anew with an order. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const { node, before, after, grew } of stretchesOf(run, blocks)) {
      if (before === undefined || grew >= 0) continue
      const order = blocks.orders(node).find(({ came }) => before.came < came && came < after.came)
      if (order === undefined) continue
      return `At ${formatTime(before.at)} ${node} answered "messages_dropped": ${formatValue(before.dropped)}. At ${formatTime(order.operation.invokedAt)} it got ${formatType(order.kind)}, and at ${formatTime(after.at)} the count was ${formatValue(after.dropped)}.`
    }
    return undefined
  },
}
