import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { statusesOf } from '../checks/block-status.ts'
import { Blocks } from '../checks/blocks.ts'

export const tellsTheOthers: Mistake = {
  slug: 'tells-the-others',
  title: 'The blocked peer is told, and blocks as well',
  cause:
    'The node passes the order on, so that both sides block each other. A node blocks whom a client told it to block, and nobody else; a partition in one direction could not be made otherwise.',
  fix: 'Keep the list on the node that got it, and tell no other node of it.',
  supersedes: ['adds-instead-of-replaces', 'blocks-nothing', 'blocks-incoming-only', 'counts-sends-only'],
  /** An order that a node passed on, so that a peer blocks it too. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const { node: peer, at, came, blocked } of statusesOf(run)) {
      const lists = blocks.listsAt(peer, came)
      if (!Array.isArray(blocked) || lists.length !== 1) continue
      for (const node of blocked as string[]) {
        const order = blocks.orderAt(node, came)
        if (lists[0]?.includes(node) || !order?.list.includes(peer)) continue
        const message = run.index.serverMessages.find(
          ({ event }) =>
            event.src === node && event.dest === peer && event.cause === order.came && !isClient(event.dest),
        )
        if (message === undefined) continue
        return `At ${formatTime(order.operation.invokedAt)} ${node} was told to block ${peer}, and sent ${peer} ${formatType(message.event.body.type)}. At ${formatTime(at)} ${peer} said that it blocks ${formatValue(blocked)}; no client had told it to block ${node}.`
      }
    }
    return undefined
  },
}
