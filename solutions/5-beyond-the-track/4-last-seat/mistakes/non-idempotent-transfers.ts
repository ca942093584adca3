/**
 * Bug: transfers aren't idempotent or retried, so a duplicate message creates seats and a lost one destroys
 * them.
 */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let seatsLeft = 0

  node.on('open', ({ seats }) => {
    const { length: nodeCount } = node.nodeIds
    seatsLeft = Math.floor(seats / nodeCount) + (node.nodeIds.indexOf(node.id) < seats % nodeCount ? 1 : 0)
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: seatsLeft }))

  node.on('need', (_, { src }) => {
    const seats = Math.ceil(seatsLeft / 2)
    if (seats === 0) return
    seatsLeft -= seats
    node.send(src, { type: 'grant', seats })
  })

  node.on('grant', ({ seats }) => {
    seatsLeft += seats
  })

  node.on('buy', async () => {
    if (seatsLeft === 0) {
      for (const peer of node.peers) node.send(peer, { type: 'need' })
      for (let polls = 0; seatsLeft === 0 && polls < 10; polls++) {
        await new Promise<void>((resolve) => node.after(50, resolve))
      }
    }
    if (seatsLeft === 0) throw node.error(22, 'none left')
    seatsLeft--
    return { type: 'buy_ok' }
  })
}
