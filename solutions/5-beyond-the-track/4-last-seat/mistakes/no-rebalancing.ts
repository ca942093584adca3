/** Bug: never transfers seats, so a busy node sells out while other nodes still have seats. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let seatsLeft = 0

  node.on('open', ({ seats }) => {
    const { length: nodeCount } = node.nodeIds
    seatsLeft = Math.floor(seats / nodeCount) + (node.nodeIds.indexOf(node.id) < seats % nodeCount ? 1 : 0)
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: seatsLeft }))

  node.on('buy', () => {
    if (seatsLeft === 0) throw node.error(22, 'none left')
    seatsLeft--
    return { type: 'buy_ok' }
  })
}
