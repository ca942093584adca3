/** Bug: keeps one total and merges by sum, so every round counts the same adds again. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let total = 0

  node.on('add', ({ delta }) => {
    total += delta
    return { type: 'add_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', value: total }))

  node.on('gossip', (body) => {
    total += body.total
  })

  node.every(500, () => {
    for (const peer of node.peers) node.send(peer, { type: 'gossip', total })
  })
}
